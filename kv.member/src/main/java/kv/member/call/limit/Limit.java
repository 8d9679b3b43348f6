package kv.member.call.limit;

import com.google.gson.JsonObject;
import java.util.OptionalLong;

/// What a user or an address may use at this member.
///
/// @param subject the clients that share the limit
/// @param requests requests in a second; empty for any number
/// @param bytes bytes of requests and responses in a second; empty for any number
record Limit(Subject subject, OptionalLong requests, OptionalLong bytes) {

    private static final String REQUESTS = "requests_per_second";
    private static final String BYTES = "bytes_per_second";

    /// Reads what [#json] writes.
    ///
    /// @throws kv.api.KvException if it is no valid limit
    static Limit of(JsonObject json) {
        if (!json.has(REQUESTS) && !json.has(BYTES)) {
            throw Subject.invalid("a limit needs a number of requests or of bytes");
        }
        return new Limit(Subject.of(json), rate(json, REQUESTS), rate(json, BYTES));
    }

    private static OptionalLong rate(JsonObject json, String field) {
        if (!json.has(field)) {
            return OptionalLong.empty();
        }
        String text = json.get(field).getAsString();
        if (!text.matches("[0-9]{1,18}")) {
            throw Subject.invalid(field + " must be a whole number of at least 0");
        }
        return OptionalLong.of(Long.parseLong(text));
    }

    JsonObject json() {
        JsonObject json = new JsonObject();
        json.addProperty(subject.kind().toString(), subject.name());
        requests.ifPresent(rate -> json.addProperty(REQUESTS, rate));
        bytes.ifPresent(rate -> json.addProperty(BYTES, rate));
        return json;
    }
}
