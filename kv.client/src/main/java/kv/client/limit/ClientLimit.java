package kv.client.limit;

import java.util.Locale;
import java.util.OptionalLong;
import kv.api.report.LimitRecord;

/// A rate limit: the requests and bytes per second that a user or an address may use at each
/// member.
///
/// @param subject the clients that share the limit
/// @param requestsPerSecond empty if unlimited; 0 refuses all calls
/// @param bytesPerSecond the bytes of requests and responses together; empty if unlimited
public record ClientLimit(Subject subject, OptionalLong requestsPerSecond,
        OptionalLong bytesPerSecond) {

    /// Whether a [Subject] is a user or an address.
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

        @Override
        public String toString() {
            return kind + " " + name;
        }
    }

    static ClientLimit of(LimitRecord given) {
        return new ClientLimit(given.user() != null
                ? new Subject(Kind.USER, given.user()) : new Subject(Kind.ADDRESS, given.address()),
                rate(given.requestsPerSecond()), rate(given.bytesPerSecond()));
    }

    private static OptionalLong rate(Number given) {
        return given == null ? OptionalLong.empty() : OptionalLong.of(given.longValue());
    }

    LimitRecord toRecord() {
        return LimitRecord.of(
                subject.kind() == Kind.USER, subject.name(), requestsPerSecond, bytesPerSecond);
    }
}
