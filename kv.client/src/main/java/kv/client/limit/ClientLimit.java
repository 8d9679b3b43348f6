package kv.client.limit;

import java.util.Locale;
import java.util.OptionalLong;
import kv.api.report.LimitRecord;
import kv.api.text.SizeText;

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

    /// The command of kvsh that sets exactly this limit.
    public String setCommand() {
        String name = subject.name().matches("\\w[\\w.:@/-]*")
                ? subject.name() : "'" + subject.name().replace("'", "'\\''") + "'";
        var command = new StringBuilder("limit set " + subject.kind() + " " + name);
        requestsPerSecond.ifPresent(requests -> command.append(" --requests ").append(requests));
        bytesPerSecond.ifPresent(bytes -> command.append(" --bytes ").append(exactSize(bytes)));
        return command.toString();
    }

    private static String exactSize(long bytes) {
        String rounded = SizeText.binary(bytes).replaceAll("\\.0| ", "");
        return SizeText.parse(rounded).orElse(-1) == bytes ? rounded : Long.toString(bytes);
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
