package kv.member.log;

import java.util.List;
import java.util.Locale;

/// Formats sizes as etcd does in its log: decimal units, with one decimal place below ten, such as
/// `4.1 kB` and `29 kB`. Stateless.
public final class SizeText {

    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
    private static final double UNIT = 1000;

    private SizeText() {
    }

    /// Formats a number of bytes.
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
}
