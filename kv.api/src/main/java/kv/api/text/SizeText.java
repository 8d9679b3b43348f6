package kv.api.text;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats and reads numbers of bytes for people. Stateless.
public final class SizeText {

    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
    private static final double UNIT = 1000;
    private static final List<String> BINARY_UNITS = List.of("bytes", "KiB", "MiB", "GiB", "TiB");
    private static final double BINARY_UNIT = 1024;
    private static final Pattern SIZE = Pattern.compile("(?i)(?<whole>[0-9]{1,18})(?: b| bytes?"
            + "|(?:\\.(?<fraction>[0-9]{1,18}))?(?<unit> ?[kmgt]i?b?| [pe]b))?");

    private SizeText() {
    }

    /// Reads a size: a number of bytes, or a number with a unit in upper or lower case. A part of a
    /// byte is rounded up, because 0 often means "no limit".
    ///
    /// Units are binary, as in `512m`, `512MB` and `1.5 GiB`. Only the form that [#of] and etcdctl
    /// print is decimal: `2.1 GB`, with a blank and without an `i`.
    ///
    /// @return empty if the text is no size
    public static OptionalLong parse(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        String fraction = Objects.requireNonNullElse(size.group("fraction"), "");
        BigInteger scale = BigInteger.TEN.pow(fraction.length());
        BigInteger bytes = new BigInteger(size.group("whole") + fraction)
                .multiply(unitBytes(size.group("unit")))
                .add(scale.subtract(BigInteger.ONE)).divide(scale);
        return bytes.bitLength() < Long.SIZE
                ? OptionalLong.of(bytes.longValue()) : OptionalLong.empty();
    }

    private static BigInteger unitBytes(String unit) {
        if (unit == null) {
            return BigInteger.ONE;
        }
        int power = "kmgtpe".indexOf(Character.toLowerCase(unit.strip().charAt(0))) + 1;
        return BigInteger.valueOf((long) (unit.matches(" .[bB]") ? UNIT : BINARY_UNIT)).pow(power);
    }

    /// Like [#parse], but empty without a unit. For flags that have their own rules for plain
    /// numbers, such as octal after a leading zero.
    public static OptionalLong parseWithUnit(String text) {
        return text.matches("[0-9]+") ? OptionalLong.empty() : parse(text);
    }

    /// Formats a size as etcd and its tools do: decimal units, with one decimal place below ten,
    /// such as `4.1 kB` and `29 kB`.
    public static String of(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= UNIT) {
            value /= UNIT;
            unit++;
        }
        if (unit == 0) {
            return bytes + " B";
        }
        double tenths = Math.floor(value * 10 + 0.5) / 10;
        return String.format(Locale.ROOT, tenths < 10 ? "%.1f %s" : "%.0f %s", tenths,
                UNITS.get(unit));
    }

    /// Like [#binary], but with `B` for bytes, as in the columns of kvsh and in the console.
    public static String brief(long bytes) {
        return bytes < BINARY_UNIT ? bytes + " B" : binary(bytes);
    }

    /// Formats a size in binary units, as for memory: `4.0 KiB`, `28 KiB`.
    public static String binary(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= BINARY_UNIT && unit < BINARY_UNITS.size() - 1) {
            value /= BINARY_UNIT;
            unit++;
        }
        return String.format(Locale.ROOT, value < 10 && unit > 0 ? "%.1f %s" : "%.0f %s", value,
                BINARY_UNITS.get(unit));
    }
}
