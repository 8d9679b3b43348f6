package kv.api.text;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Durations in Go's format: `300ms`, `1.5h`, `2h45m`. A unit is required, except for `0`.
///
/// Each start of a program parses some, so `BigDecimal` is avoided: its first use takes 30 ms.
public final class GoDuration {

    private static final String NUMBER = "([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h|d)";
    private static final Pattern WHOLE = Pattern.compile("[+-]?(" + NUMBER + ")+");
    private static final Pattern PART =
            Pattern.compile("([0-9]*)\\.?([0-9]*)(ns|us|µs|μs|ms|s|m|h|d)");
    private static final Pattern LOOSE_PART =
            Pattern.compile("(?=\\.?[0-9])([0-9]*)(?:\\.[0-9]*)?([^0-9.]*)");
    private static final Pattern IN_WORDS =
            Pattern.compile("([0-9.]+) (ms|s|seconds?|min|minutes?|h|hours?|days?)");
    private static final Map<String, Long> UNITS_NS = Map.of(
            "ns", 1L, "us", 1_000L, "µs", 1_000L, "μs", 1_000L, "ms", 1_000_000L,
            "s", 1_000_000_000L, "m", 60_000_000_000L, "h", 3_600_000_000_000L,
            "d", 86_400_000_000_000L);
    /// A longer text is refused, because the patterns and `BigInteger` are not linear.
    private static final int MAX_CHARS = 200;
    private static final long SECOND_NS = 1_000_000_000L;

    private GoDuration() {
    }

    /// Parses a duration.
    ///
    /// @return nanoseconds; empty if the text is not a duration, has more than 200 characters, or
    ///     does not fit into 64 bits
    public static OptionalLong parseNs(String text) {
        return text.contains("d") ? OptionalLong.empty() : parseParts(text);
    }

    /// Like [#parseNs], but also accepts days of 24 hours, which Go lacks: `30d`, `1d12h`. It also
    /// reads the durations in kvd's sentences: `1.5 s`, `5 min`, `3 days`.
    public static OptionalLong parseNsWithDays(String text) {
        Matcher words = IN_WORDS.matcher(text);
        if (!words.matches()) {
            return parseParts(text);
        }
        String unit = words.group(2);
        return parseParts(words.group(1) + (unit.equals("ms") ? unit : unit.substring(0, 1)));
    }

    private static OptionalLong parseParts(String text) {
        if (text.matches("[+-]?0")) {
            return OptionalLong.of(0);
        }
        if (text.length() > MAX_CHARS || !WHOLE.matcher(text).matches()) {
            return OptionalLong.empty();
        }
        BigInteger sumNs = BigInteger.ZERO;
        Matcher parts = PART.matcher(text);
        while (parts.find()) {
            BigInteger unitNs = BigInteger.valueOf(UNITS_NS.get(parts.group(3)));
            sumNs = sumNs.add(new BigInteger(parts.group(1) + parts.group(2)).multiply(unitNs)
                    .divide(BigInteger.TEN.pow(parts.group(2).length())));
        }
        BigInteger signed = text.startsWith("-") ? sumNs.negate() : sumNs;
        return signed.bitLength() < Long.SIZE
                ? OptionalLong.of(signed.longValue()) : OptionalLong.empty();
    }

    /// Returns Go's error message for a text that [#parseNs] does not accept.
    public static String explain(String text) {
        String rest = text.replaceFirst("^[+-]", "");
        String invalid = "time: invalid duration \"" + text + "\"";
        while (!rest.isEmpty() && text.length() <= MAX_CHARS) {
            Matcher part = LOOSE_PART.matcher(rest);
            if (!part.lookingAt() || tooLarge(part.group(1))) {
                return invalid;
            }
            String unit = part.group(2);
            if (unit.isEmpty()) {
                return "time: missing unit in duration \"" + text + "\"";
            }
            if (unit.equals("d") || !UNITS_NS.containsKey(unit)) {
                return "time: unknown unit \"" + unit + "\" in duration \"" + text + "\"";
            }
            rest = rest.substring(part.end());
        }
        return invalid;
    }

    private static boolean tooLarge(String digits) {
        return new BigInteger("0" + digits).bitLength() >= Long.SIZE;
    }

    /// Formats a duration as Go does: `1m0s`, `100ms`, `2h0m0s`, `0s`.
    public static String format(Duration duration) {
        long ns = duration.toNanos();
        if (ns == 0) {
            return "0s";
        }
        String sign = ns < 0 ? "-" : "";
        long size = Math.abs(ns);
        return sign + (size < SECOND_NS ? inOneUnit(size) : clock(size));
    }

    /// Formats a duration that is not negative in one unit from `ns` to `s`: `2.878766ms`, `100s`.
    public static String inOneUnit(long ns) {
        if (ns < 1_000) {
            return ns + "ns";
        }
        if (ns < 1_000_000) {
            return decimal(ns, 1_000) + "µs";
        }
        return ns < SECOND_NS ? decimal(ns, 1_000_000) + "ms" : decimal(ns, SECOND_NS) + "s";
    }

    private static String clock(long ns) {
        long minutes = ns / SECOND_NS / 60;
        String seconds = decimal(ns - minutes * 60 * SECOND_NS, SECOND_NS) + "s";
        if (minutes == 0) {
            return seconds;
        }
        String rest = minutes % 60 + "m" + seconds;
        return minutes < 60 ? rest : minutes / 60 + "h" + rest;
    }

    private static String decimal(long ns, long unitNs) {
        String fraction = Long.toString(unitNs + ns % unitNs).substring(1).replaceFirst("0+$", "");
        return ns / unitNs + (fraction.isEmpty() ? "" : "." + fraction);
    }
}
