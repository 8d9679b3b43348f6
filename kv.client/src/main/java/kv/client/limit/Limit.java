package kv.client.limit;

import com.google.gson.JsonObject;
import java.util.Locale;
import java.util.OptionalLong;

/// What a user or an address may use at each member.
///
/// @param subject the clients that share the limit
/// @param requestsPerSecond empty for any number; 0 refuses all calls
/// @param bytesPerSecond of requests and responses together; empty for any number
public record Limit(Subject subject, OptionalLong requestsPerSecond, OptionalLong bytesPerSecond) {

    private static final String REQUESTS = "requests_per_second";
    private static final String BYTES = "bytes_per_second";

    /// What the name of a [Subject] is.
    public enum Kind {
        USER, ADDRESS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The clients to which a limit applies.
    ///
    /// @param name a user's name, or an IP address
    public record Subject(Kind kind, String name) {

        JsonObject json() {
            JsonObject json = new JsonObject();
            json.addProperty(kind.toString(), name);
            return json;
        }

        @Override
        public String toString() {
            return kind + " " + name;
        }
    }

    static Limit of(JsonObject json) {
        Kind kind = json.has(Kind.USER.toString()) ? Kind.USER : Kind.ADDRESS;
        return new Limit(new Subject(kind, json.get(kind.toString()).getAsString()),
                rate(json, REQUESTS), rate(json, BYTES));
    }

    private static OptionalLong rate(JsonObject json, String field) {
        return json.has(field)
                ? OptionalLong.of(json.get(field).getAsLong()) : OptionalLong.empty();
    }

    JsonObject json() {
        JsonObject json = subject.json();
        requestsPerSecond.ifPresent(rate -> json.addProperty(REQUESTS, rate));
        bytesPerSecond.ifPresent(rate -> json.addProperty(BYTES, rate));
        return json;
    }
}
