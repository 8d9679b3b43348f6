package kv.server.flags.text;

import java.math.BigInteger;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kv.api.text.GoDuration;
import kv.member.config.CompactionConfig;
import kv.member.config.RefusedStart;

/// Reads `--auto-compaction-retention` by etcd's rules: a whole number means revisions in mode
/// `revision`, and otherwise hours. Anything else is a duration; in mode `revision` its nanoseconds
/// are taken as a number of revisions.
public final class CompactionRetention {

    private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]{1,400}");
    private static final BigInteger LARGEST = BigInteger.valueOf(Long.MAX_VALUE);

    private CompactionRetention() {
    }

    /// @param mode `periodic`, `revision` or `space`; the caller has checked it
    /// @throws RefusedStart with etcd's text if the retention is neither a number nor a duration;
    ///        also if it is negative or more than 292 years, which etcd accepts but cannot execute
    public static CompactionConfig parse(String mode, String text) {
        boolean periodic = !mode.equals("revision");
        return new CompactionConfig(CompactionConfig.Mode.valueOf(mode.toUpperCase(Locale.ROOT)),
                text.isEmpty() ? 0 : retention(periodic, text));
    }

    private static long retention(boolean periodic, String text) {
        if (WHOLE.matcher(text).matches()) {
            BigInteger number = new BigInteger(text);
            if (number.signum() >= 0 && number.compareTo(LARGEST) <= 0) {
                return periodic ? hoursNs(number.longValue(), text) : number.longValue();
            }
        }
        long ns = GoDuration.parseNs(text).orElseThrow(() -> RefusedStart.because(
                "discovery failed",
                "error parsing CompactionRetention: " + GoDuration.explain(text))
                .advise(periodic ? "set --auto-compaction-retention to a duration without days,"
                        + " such as 30m or 168h"
                        : "set --auto-compaction-retention to a number, such as 10000"));
        if (ns < 0) {
            throw refused(text, "is negative");
        }
        return ns;
    }

    private static long hoursNs(long hours, String text) {
        if (hours > TimeUnit.NANOSECONDS.toHours(Long.MAX_VALUE)) {
            throw refused(text, "is too many hours");
        }
        return TimeUnit.HOURS.toNanos(hours);
    }

    private static RefusedStart refused(String text, String why) {
        return RefusedStart.because(BadValue.REFUSAL,
                "--auto-compaction-retention " + text + " " + why)
                .advise("give the number of hours or revisions to keep, such as 24");
    }
}
