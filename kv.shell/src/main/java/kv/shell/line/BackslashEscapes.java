package kv.shell.line;

import com.google.protobuf.ByteString;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decodes backslash escapes in quoted text, as in `$'a\xff\n'`. Stateless.
final class BackslashEscapes {

    /// The quotes of a POSIX shell in which escapes are replaced.
    static final Pattern DOLLAR_QUOTES =
            Pattern.compile("\\$'((?:[^'\\\\]|\\\\.)*+)'", Pattern.DOTALL);
    /// A binary key as `ls` prints it: in double quotes, with at least one `\x`.
    static final Pattern PRINTED_KEY = Pattern.compile(
            "\"((?:[^\"\\\\]|\\\\[^x])*+\\\\x\\p{XDigit}{2}(?:[^\"\\\\]|\\\\.)*+)\"");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x\\p{XDigit}{1,2}|[0-7]{1,3}"
            + "|[abefnrtv\\\\'\"]|u(?![dD][89a-fA-F])\\p{XDigit}{4}"
            + "|U00(?:0[1-9a-fA-F]|10)\\p{XDigit}{4})");
    private static final String LETTERS = "abefnrtv\\'\"";
    private static final String MEANINGS = "\007\b\033\f\n\r\t\013\\'\"";
    private static final int HEX = 16;
    private static final int OCTAL = 8;

    private BackslashEscapes() {
    }

    /// Returns the text between the quotes in the form of [TypedBytes]. Unknown escapes stay.
    static String replace(String text) {
        return ESCAPE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(unescape(found)));
    }

    /// Whether the text between the quotes stands for a key that `ls` prints with escapes.
    static boolean isUnprintable(String text) {
        String key = TypedBytes.text(TypedBytes.of(replace(text)));
        return TypedBytes.isBinary(key) || key.chars().anyMatch(Character::isISOControl);
    }

    private static String unescape(MatchResult escape) {
        String text = escape.group().substring(1);
        return switch (text.charAt(0)) {
            case 'x' -> oneByte(Integer.parseInt(text.substring(1), HEX));
            case 'u', 'U' -> Character.toString(Integer.parseInt(text.substring(1), HEX));
            default -> Character.isDigit(text.charAt(0)) ? oneByte(Integer.parseInt(text, OCTAL))
                    : String.valueOf(MEANINGS.charAt(LETTERS.indexOf(text)));
        };
    }

    private static String oneByte(int value) {
        return TypedBytes.text(ByteString.copyFrom(new byte[] {(byte) value}));
    }
}
