package kv.plugin.metrics.prometheus;

import java.math.BigDecimal;

/// Formats numbers as Go's `strconv` does in its shortest `g` format: `1`, `0.001`, `1.048576e+06`.
final class GoNumber {

    private static final int SMALLEST_PLAIN_EXPONENT = -4;
    private static final int LARGEST_PLAIN_EXPONENT = 5;
    private static final double SMALLEST_SCIENTIFIC = 1e6;

    private GoNumber() {
    }

    static String format(double value) {
        int whole = (int) value;
        if (whole == value && Math.abs(value) < SMALLEST_SCIENTIFIC) {
            return Integer.toString(whole);
        }
        if (Double.isNaN(value)) {
            return "NaN";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        // Double.toString returns the fewest digits that identify the value, as Go does.
        BigDecimal digits = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        return exponent < SMALLEST_PLAIN_EXPONENT || exponent > LARGEST_PLAIN_EXPONENT
                ? scientific(digits, exponent) : digits.toPlainString();
    }

    private static String scientific(BigDecimal digits, int exponent) {
        String mantissa = digits.movePointLeft(exponent).stripTrailingZeros().toPlainString();
        int size = Math.abs(exponent);
        return mantissa + (exponent < 0 ? "e-" : "e+") + (size < 10 ? "0" : "") + size;
    }
}
