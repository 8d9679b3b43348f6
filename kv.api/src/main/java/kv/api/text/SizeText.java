package kv.api.text;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats and reads numbers of bytes for people. Stateless.
public final class SizeText {

    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
    private static final double UNIT = 1000;
    private static final List<String> BINARY_UNITS = List.of("bytes", "KiB", "MiB", "GiB", "TiB");
    private static final double BINARY_UNIT = 1024;
    private static final Pattern SIZE = Pattern.compile("(?i)([0-9]{1,18})(?:([kmgt])i?b?)?");

    private SizeText() {
    }

    /// Reads a size: a number of bytes, or a number with a binary unit, as in `512m`, `512Mi`,
    /// `512MB` and `512MiB`, in upper or lower case.
    ///
    /// @return empty if the text is no size
    public static OptionalLong parse(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        long number = Long.parseLong(size.group(1));
        int shift = size.group(2) == null
                ? 0 : 10 * ("kmgt".indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1);
        return number > Long.MAX_VALUE >> shift
                ? OptionalLong.empty() : OptionalLong.of(number << shift);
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
