package kv.server.flags.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import kv.server.flags.yaml.Node.Kind;
import kv.server.flags.yaml.Node.Scalar;

/// Finds the type of a scalar without quotes, as Go's YAML library does. Dates are text.
final class PlainScalar {

    private static final Set<String> TRUE = Set.of("y", "yes", "true", "on");
    private static final Set<String> FALSE = Set.of("n", "no", "false", "off");
    private static final Set<String> EMPTY = Set.of("", "~", "null");
    private static final Pattern WHOLE = Pattern.compile(
            "[-+]?(0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|0|[1-9][0-9]*)");
    private static final Pattern DECIMAL =
            Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]{1,3})?");
    private static final Pattern UNREAL = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

    /// Anything longer is text, because big numbers take quadratic time.
    private static final int MAX_NUMBER_CHARS = 400;

    private PlainScalar() {
    }

    static Scalar of(int line, String text) {
        String word = word(text);
        if (TRUE.contains(word)) {
            return new Scalar(line, Kind.BOOLEAN, "true");
        }
        if (FALSE.contains(word)) {
            return new Scalar(line, Kind.BOOLEAN, "false");
        }
        if (EMPTY.contains(word)) {
            return new Scalar(line, Kind.EMPTY, "");
        }
        if (UNREAL.matcher(text).matches()) {
            return new Scalar(line, Kind.NUMBER, text);
        }
        String digits = text.replace("_", "");
        boolean mayBeNumber = !text.startsWith("_") && text.length() <= MAX_NUMBER_CHARS;
        if (mayBeNumber && WHOLE.matcher(digits).matches()) {
            return new Scalar(line, Kind.NUMBER, whole(digits).toString());
        }
        if (mayBeNumber && DECIMAL.matcher(digits).matches()) {
            String plain = new BigDecimal(digits).stripTrailingZeros().toPlainString();
            return new Scalar(line, Kind.NUMBER, plain);
        }
        return new Scalar(line, Kind.TEXT, text);
    }

    /// Returns the text in lower case if it is written as YAML allows for words: `yes`, `Yes` or
    /// `YES`. Text in any other case is returned unchanged.
    private static String word(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        boolean capitalized = !text.isEmpty()
                && text.equals(text.substring(0, 1) + lower.substring(1));
        return text.equals(lower) || capitalized || text.equals(text.toUpperCase(Locale.ROOT))
                ? lower : text;
    }

    private static BigInteger whole(String text) {
        boolean negative = text.startsWith("-");
        String digits = text.replaceFirst("^[-+]", "").toLowerCase(Locale.ROOT);
        BigInteger size;
        if (digits.startsWith("0x")) {
            size = new BigInteger(digits.substring(2), 16);
        } else if (digits.startsWith("0b")) {
            size = new BigInteger(digits.substring(2), 2);
        } else if (digits.startsWith("0") && digits.length() > 1) {
            size = new BigInteger(digits.replaceFirst("^0o?", ""), 8);
        } else {
            size = new BigInteger(digits);
        }
        return negative ? size.negate() : size;
    }
}
