package kv.shell.render;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.shell.line.TypedBytes;

/// Formats bytes and quoted strings exactly like etcdctl, because scripts parse them.
public final class GoText {

    private static final int DELETE = 0x7f;
    /// Types of characters that Go does not print. The space is an exception.
    private static final Set<Integer> INVISIBLE = Stream.of(Character.CONTROL, Character.FORMAT,
            Character.SURROGATE, Character.PRIVATE_USE, Character.UNASSIGNED,
            Character.SPACE_SEPARATOR, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR)
            .map(Byte::intValue).collect(Collectors.toSet());

    private GoText() {
    }

    /// Decodes bytes as UTF-8. Invalid bytes become the replacement character.
    static String text(ByteString bytes) {
        return bytes.toStringUtf8();
    }

    /// Formats bytes in the form `\x66\x6f\x6f`.
    static String hex(ByteString bytes) {
        return bytes.isEmpty() ? "" : "\\x" + HexFormat.ofDelimiter("\\x").formatHex(
                bytes.toByteArray());
    }

    /// Formats bytes as a quoted string, with escapes for unprintable characters.
    public static String quoted(ByteString bytes) {
        return bytes.isValidUtf8() ? quoted(bytes.toStringUtf8()) : '"' + escapedBytes(bytes) + '"';
    }

    /// Formats a text as a quoted string, with escapes for unprintable characters.
    public static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(point -> out.append(escaped(point)));
        return out.append('"').toString();
    }

    private static String escapedBytes(ByteString bytes) {
        StringBuilder out = new StringBuilder();
        for (byte b : bytes) {
            out.append(b < 0 ? String.format("\\x%02x", b & 0xff) : escaped(b));
        }
        return out.toString();
    }

    private static String escaped(int point) {
        return switch (point) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            case 0x07 -> "\\a";
            case 0x0b -> "\\v";
            default -> point == ' ' || !INVISIBLE.contains(Character.getType(point))
                    ? Character.toString(point) : numbered(point);
        };
    }

    private static String numbered(int point) {
        if (point < ' ' || point == DELETE) {
            return String.format("\\x%02x", point);
        }
        return String.format(Character.isBmpCodePoint(point) ? "\\u%04x" : "\\U%08x", point);
    }

    /// Decodes a string that [#quoted(ByteString)] has encoded, passed without its quotes.
    public static ByteString unescaped(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < text.length(); ) {
            i += text.charAt(i) == '\\' && i + 1 < text.length()
                    ? escape(text, i + 1, out) + 1
                    : plain(text, i, out);
        }
        return ByteString.copyFrom(out.toByteArray());
    }

    private static int plain(String text, int at, ByteArrayOutputStream out) {
        int point = text.codePointAt(at);
        out.writeBytes(TypedBytes.of(Character.toString(point)).toByteArray());
        return Character.charCount(point);
    }

    /// Decodes the escape sequence at `at` and returns its length without the backslash.
    private static int escape(String text, int at, ByteArrayOutputStream out) {
        char kind = text.charAt(at);
        int end = at + 1 + switch (kind) {
            case 'x' -> 2;
            case 'u' -> 4;
            case 'U' -> 8;
            default -> text.length();
        };
        if (end <= text.length()) {
            int number = HexFormat.fromHexDigits(text, at + 1, end);
            if (kind == 'x') {
                out.write(number);
            } else {
                out.writeBytes(character(number).getBytes(StandardCharsets.UTF_8));
            }
            return end - at;
        }
        out.write(switch (kind) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'a' -> 0x07;
            case 'v' -> 0x0b;
            default -> kind;
        });
        return 1;
    }

    private static String character(int point) {
        if (!Character.isValidCodePoint(point)
                || Character.getType(point) == Character.SURROGATE) {
            throw new NumberFormatException("no character: " + point);
        }
        return Character.toString(point);
    }
}
