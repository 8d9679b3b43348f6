package kv.shell.render;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import kv.api.text.TextBuffer;
import kv.api.text.TextBuffer.Escapes;
import kv.shell.line.TypedBytes;

/// Formats bytes and quoted strings exactly like etcdctl, because scripts parse them.
public final class GoText {

    private static final int DELETE = 0x7f;
    /// A bit for each type of characters that Go does not print. The space is an exception.
    private static final int INVISIBLE = 1 << Character.CONTROL | 1 << Character.FORMAT
            | 1 << Character.SURROGATE | 1 << Character.PRIVATE_USE | 1 << Character.UNASSIGNED
            | 1 << Character.SPACE_SEPARATOR | 1 << Character.LINE_SEPARATOR
            | 1 << Character.PARAGRAPH_SEPARATOR;
    /// Writes bytes in the form `\x66\x6f\x6f`.
    static final Escapes HEX = new Escapes(GoText::hex);
    private static final Escapes OF_BYTES =
            new Escapes(next -> next >= DELETE ? hex(next) : escape(next));

    private GoText() {
    }

    /// Decodes bytes as UTF-8. Invalid bytes become the replacement character.
    static String text(ByteString bytes) {
        return bytes.toStringUtf8();
    }

    private static String hex(int unsignedByte) {
        return "\\x".concat(HexFormat.of().toHexDigits((byte) unsignedByte));
    }

    /// Formats bytes as a quoted string, with escapes for unprintable characters.
    public static String quoted(ByteString bytes) {
        TextBuffer text = new TextBuffer(bytes.size() + 2);
        appendQuoted(text, bytes);
        return new String(text.take(), StandardCharsets.UTF_8);
    }

    /// Appends the text of [#quoted(ByteString)].
    static void appendQuoted(TextBuffer text, ByteString bytes) {
        byte[] array = bytes.toByteArray();
        if (isBelowDelete(array) || !bytes.isValidUtf8()) {
            text.append('"').append(array, OF_BYTES).append('"');
        } else {
            text.append(quoted(bytes.toStringUtf8()));
        }
    }

    /// Whether all bytes are characters of ASCII other than its last one.
    static boolean isBelowDelete(byte[] bytes) {
        int highBits = 0;
        for (byte next : bytes) {
            highBits |= next | next + 1;
        }
        return (highBits & 0x80) == 0;
    }

    /// Formats a text as a quoted string, with escapes for unprintable characters.
    public static String quoted(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        int start = 0;
        int at = 0;
        while (at < text.length()) {
            int point = text.codePointAt(at);
            int end = at + Character.charCount(point);
            String escape = escape(point);
            if (escape != null) {
                out.append(text, start, at).append(escape);
                start = end;
            }
            at = end;
        }
        return out.append(text, start, at).append('"').toString();
    }

    /// Returns null for a character that needs no escape.
    private static String escape(int point) {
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
            default -> point >= ' ' && point < DELETE
                    || (INVISIBLE >> Character.getType(point) & 1) == 0 ? null : numbered(point);
        };
    }

    private static String numbered(int point) {
        if (point < ' ' || point == DELETE) {
            return hex(point);
        }
        return Character.isBmpCodePoint(point) ? "\\u" + HexFormat.of().toHexDigits((char) point)
                : "\\U" + HexFormat.of().toHexDigits(point);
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
