package kv.client.audit;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.List;

/// One record of a member's audit file. Texts that do not apply are empty.
///
/// @param member the member that has served the call
/// @param user empty without a login
/// @param address the caller's host and port; `member` for the member's own changes, and `process`
///     for those of a plugin or of the embedding program
/// @param forwardedFor the client for whom the caller says that it acts, as the console does
/// @param call such as `KV/DeleteRange`
/// @param keys the first keys and ranges, such as `/app/a`, `/app/*` or `a .. f`
/// @param keyCount how many keys were changed
/// @param detail what else the request names, such as `user=alice`
/// @param revision the revision after the call; 0 if it is unknown
/// @param result `ok`, or the error
public record AuditEntry(Instant time, String member, String user, String address,
        String forwardedFor, String call, List<String> keys, long keyCount, String detail,
        long revision, String result) {

    static AuditEntry of(JsonObject json, String member) {
        return new AuditEntry(Instant.parse(text(json, "time")), member, text(json, "user"),
                text(json, "address"), text(json, "forwarded_for"), text(json, "call"),
                json.has("keys") ? json.getAsJsonArray("keys").asList().stream()
                        .map(JsonElement::getAsJsonObject).map(AuditEntry::keys).toList()
                        : List.of(),
                number(json, "changed"), text(json, "detail"), number(json, "revision"),
                text(json, "result"));
    }

    private static String keys(JsonObject range) {
        String key = text(range, "key");
        String end = text(range, "end");
        int last = key.length() - 1;
        if (end.equals("\\x00")) {
            return key.equals(end) ? "*" : key + " ..";
        }
        if (last >= 0 && end.equals(key.substring(0, last) + (char) (key.charAt(last) + 1))) {
            return key + "*";
        }
        return end.isEmpty() ? key : key + " .. " + end;
    }

    private static String text(JsonObject json, String field) {
        return json.has(field) ? json.get(field).getAsString() : "";
    }

    private static long number(JsonObject json, String field) {
        return json.has(field) ? json.get(field).getAsLong() : 0;
    }

    /// Who has made the call, such as `alice from 10.0.0.7:41022`.
    public String who() {
        if (address.equals("member")) {
            return "member " + member;
        }
        String place = forwardedFor.isEmpty() ? address : address + " for " + forwardedFor;
        return user.isEmpty() ? place : user + " from " + place;
    }
}
