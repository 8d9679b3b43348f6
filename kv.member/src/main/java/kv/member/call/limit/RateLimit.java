package kv.member.call.limit;

import java.util.OptionalLong;
import kv.api.report.LimitRecord;

/// The rates of requests and bytes that a user or an address may use at this member.
///
/// @param subject the clients that share the limit
/// @param requestsPerSecond requests in a second; empty for any number
/// @param bytesPerSecond bytes of requests and responses in a second; empty for any number
record RateLimit(LimitSubject subject, OptionalLong requestsPerSecond,
        OptionalLong bytesPerSecond) {

    /// Validates and converts a limit from a request or from the limits file.
    ///
    /// @throws kv.api.KvException if it is no valid limit
    static RateLimit of(LimitRecord given) {
        if (given.requestsPerSecond() == null && given.bytesPerSecond() == null) {
            throw LimitSubject.invalid("a limit needs a number of requests or of bytes");
        }
        return new RateLimit(LimitSubject.of(given),
                rate(given.requestsPerSecond(), "requests_per_second"),
                rate(given.bytesPerSecond(), "bytes_per_second"));
    }

    private static OptionalLong rate(Number given, String field) {
        if (given == null) {
            return OptionalLong.empty();
        }
        if (!given.toString().matches("[0-9]{1,18}")) {
            throw LimitSubject.invalid(field + " must be a whole number of at least 0");
        }
        return OptionalLong.of(given.longValue());
    }

    LimitRecord toRecord() {
        return LimitRecord.of(subject.kind() == LimitSubject.Kind.USER, subject.name(),
                requestsPerSecond, bytesPerSecond);
    }
}
