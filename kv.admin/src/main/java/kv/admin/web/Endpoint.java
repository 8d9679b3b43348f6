package kv.admin.web;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpResponseException;
import java.io.IOException;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.function.BiFunction;
import kv.admin.frame.Download;
import kv.admin.frame.Live;
import kv.admin.frame.Refusal;
import kv.admin.frame.Signature;
import kv.admin.frame.Values;
import kv.api.KvException;

/// One path under `/api/v1`: checks the parameters, sends the response, and converts errors to
/// sentences. Immutable.
///
/// @param signature how to make the call
/// @param streams sends events
/// @param respond creates the response
record Endpoint(Signature signature, EventStreams streams,
        BiFunction<Context, Values, Object> respond) implements Handler {

    @Override
    public void handle(Context context) throws Exception {
        context.header("Cache-Control", "no-store");
        try {
            send(context, respond.apply(context, values(context)));
        } catch (Refusal refusal) {
            Answers.refuse(context, refusal);
        } catch (KvException refusal) {
            Answers.refuse(context, Answers.explain(refusal));
        }
    }

    private Values values(Context context) {
        if (!signature.hasBody()) {
            return Values.ofQuery(signature.parameters(), context.queryParamMap());
        }
        try {
            return Values.ofBody(signature.parameters(), body(context));
        } catch (HttpResponseException tooLarge) {
            throw new Refusal(tooLarge.getStatus(), "The request is larger than 4 MiB. Use kvsh.");
        } catch (UnsupportedCharsetException | IllegalCharsetNameException e) {
            throw new Refusal(415, "The request's charset is unknown. Use UTF-8.");
        } catch (IOException e) {
            throw new Refusal(400, "The request's body is incomplete or malformed.");
        }
    }

    /// @throws IOException if the connection is cut; Javalin throws it without declaring it
    private static String body(Context context) throws IOException {
        String type = context.contentType();
        if (type != null && !type.startsWith("application/json")) {
            throw new Refusal(415, "The request must be JSON (Content-Type: application/json).");
        }
        return context.body();
    }

    private void send(Context context, Object answer) throws Exception {
        switch (answer) {
            case Live live -> streams.send(context, live);
            case Download file -> {
                context.contentType("application/octet-stream");
                context.header(
                        "Content-Disposition", "attachment; filename=\"" + file.name() + '"');
                context.res().setContentLengthLong(file.bytes());
                file.content().writeTo(context.res().getOutputStream());
            }
            default -> Answers.send(context, answer);
        }
    }
}
