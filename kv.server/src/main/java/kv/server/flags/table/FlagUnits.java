package kv.server.flags.table;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kv.api.text.GoDuration;
import kv.api.text.SizeText;

/// The units that kvd accepts and etcd does not: sizes such as `8GiB`, and days. A flag is a size
/// if its name ends in `-bytes` or `-megabytes`. Stateless.
public final class FlagUnits {

    private static final Set<String> OWN_DURATIONS = Set.of("verify-files-interval",
            "backup-max-lag", "backup-snapshot-interval", "backup-retention");

    private FlagUnits() {
    }

    /// Whether the flag is a duration that etcd does not have.
    public static boolean takesDays(Flag flag) {
        return OWN_DURATIONS.contains(flag.name());
    }

    /// Converts a size to a plain number, and days to hours. Any other text is returned unchanged,
    /// so etcd's rules decide its meaning or its error.
    public static String toEtcdFormat(Flag flag, String text) {
        if (takesDays(flag) && (text.contains("d") || text.contains(" "))) {
            OptionalLong ns = GoDuration.parseNsWithDays(text);
            return ns.isPresent() ? GoDuration.format(Duration.ofNanos(ns.getAsLong())) : text;
        }
        return convertSize(flag, text).orElse(text);
    }

    /// Converts a size with a unit to the flag's number of bytes or megabytes, rounded up.
    ///
    /// @return empty for other flags and texts
    public static Optional<String> convertSize(Flag flag, String text) {
        if (!countsBytes(flag) && !countsMegabytes(flag)) {
            return Optional.empty();
        }
        long unitBytes = countsBytes(flag) ? 1 : 1 << 20;
        OptionalLong bytes = SizeText.parseWithUnit(text);
        if (bytes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Long.toString(Math.ceilDiv(bytes.getAsLong(), unitBytes)));
    }

    /// Describes the valid values with an example; empty unless the flag is a number or a duration.
    public static Optional<String> describe(Flag flag) {
        return switch (flag.type()) {
            case INT, UINT, UINT32 -> Optional.of(describeNumber(flag));
            case DURATION -> Optional.of(takesDays(flag) ? "a duration, such as 30s, 168h or 30d"
                    : "a duration without days, such as 30s or 24h");
            default -> Optional.empty();
        };
    }

    private static String describeNumber(Flag flag) {
        if (countsBytes(flag)) {
            return "a whole number of bytes, or a size such as "
                    + (flag.name().equals("quota-backend-bytes") ? "1536MiB or 8GiB" : "4MiB");
        }
        if (countsMegabytes(flag)) {
            return "a whole number of megabytes, or a size such as 100MiB";
        }
        return "a whole number" + timeUnit(flag) + ", such as "
                + (flag.standard().isEmpty() ? "1" : flag.standard());
    }

    private static String timeUnit(Flag flag) {
        return switch (flag.name()) {
            case "heartbeat-interval", "election-timeout", "proxy-failure-wait",
                    "proxy-refresh-interval", "proxy-dial-timeout", "proxy-write-timeout",
                    "proxy-read-timeout" -> " of milliseconds";
            case "auth-token-ttl" -> " of seconds";
            case "self-signed-cert-validity" -> " of years";
            default -> "";
        };
    }

    private static boolean countsBytes(Flag flag) {
        return flag.name().endsWith("-bytes");
    }

    private static boolean countsMegabytes(Flag flag) {
        return flag.name().endsWith("-megabytes");
    }
}
