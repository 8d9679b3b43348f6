package kv.admin.web;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonSerializer;
import io.javalin.http.Context;
import java.util.Map;
import java.util.Optional;
import kv.admin.frame.Refusal;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.access.Logins;
import kv.client.call.Handshakes;

/// Writes records and errors as JSON. Stateless.
final class Answers {

    static final String JSON = "application/json; charset=utf-8";

    private static final Map<StatusCode, Integer> STATUS = Map.of(
            StatusCode.INVALID_ARGUMENT, 400,
            StatusCode.OUT_OF_RANGE, 400,
            StatusCode.PERMISSION_DENIED, 403,
            StatusCode.NOT_FOUND, 404,
            StatusCode.FAILED_PRECONDITION, 409,
            StatusCode.ALREADY_EXISTS, 409,
            StatusCode.RESOURCE_EXHAUSTED, 429,
            StatusCode.UNIMPLEMENTED, 501,
            StatusCode.UNAVAILABLE, 503,
            StatusCode.DEADLINE_EXCEEDED, 504);

    private static final Map<ErrorCode, String> SENTENCES = Map.of(
            ErrorCode.COMPACTED, "A compaction has removed this revision. Choose a newer one.",
            ErrorCode.NO_SPACE, "The space quota is used up. Reclaim the space on the page"
                    + " Overview. kvd removes old history by itself with"
                    + " --auto-compaction-mode=space.",
            ErrorCode.LEASE_NOT_FOUND, "There is no such lease; it may have expired. Choose"
                    + " another lease, a duration, or that the key never expires.");

    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping()
            .registerTypeHierarchyAdapter(Optional.class, (JsonSerializer<Optional<?>>)
                    (value, type, json) -> value.<JsonElement>map(json::serialize)
                            .orElse(JsonNull.INSTANCE))
            .registerTypeAdapterFactory(new InlineRecords())
            .create();

    /// @param error what is wrong, for users
    /// @param status the HTTP status, which a stream of events cannot send otherwise
    private record Fault(String error, int status) {
    }

    private Answers() {
    }

    /// Converts a record to JSON. Empty optional values are omitted.
    static String json(Object answer) {
        return GSON.toJson(answer);
    }

    static void send(Context context, Object answer) {
        context.contentType(JSON).result(json(answer));
    }

    static void refuse(Context context, Refusal refusal) {
        context.status(refusal.status());
        send(context, fault(refusal));
    }

    static Object fault(Refusal refusal) {
        return new Fault(refusal.getMessage(), refusal.status());
    }

    /// Like [#explain], for a change. The cluster may apply a change that it has not answered.
    static Refusal explainChange(KvException refusal) {
        Refusal why = explain(refusal);
        boolean unanswered = refusal.status() == StatusCode.DEADLINE_EXCEEDED
                || refusal.status() == StatusCode.UNAVAILABLE;
        return unanswered && !refusal.wasNeverSent()
                ? append(why, "The change may still take effect. Check that before you repeat it.")
                : why;
    }

    /// Adds a sentence to the message of a refusal.
    static Refusal append(Refusal refusal, String sentence) {
        return new Refusal(refusal.status(),
                refusal.getMessage().replaceFirst("[^.]$", "$0.") + " " + sentence);
    }

    /// Returns the console's response to an error of the cluster.
    static Refusal explain(KvException refusal) {
        if (Logins.needed(refusal)) {
            return new Refusal(401, Logins.outdated(refusal)
                    ? "Your login is no longer valid. Log in again."
                    : "This cluster requires authentication. Log in.");
        }
        String text = refusal.getMessage().replaceFirst("^etcdserver: ", "");
        return new Refusal(STATUS.getOrDefault(refusal.status(), 502), switch (refusal.status()) {
            case PERMISSION_DENIED -> "Your user may not do this (" + text + ").";
            case UNAVAILABLE -> (Handshakes.hasFailed(text)
                    ? "The console cannot connect: " : "The cluster does not respond: ") + text;
            case DEADLINE_EXCEEDED -> "The cluster did not respond in time. Check its state on the"
                    + " overview page.";
            case ABORTED -> "There is a conflict: " + text + ".";
            case UNIMPLEMENTED -> "This server does not offer that (" + text + ").";
            default -> refusal.code().map(SENTENCES::get)
                    .orElse("The cluster refuses: " + text + ".");
        });
    }
}
