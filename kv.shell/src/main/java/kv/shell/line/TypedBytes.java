package kv.shell.line;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Keeps bytes that are not UTF-8 in a string, because arguments are strings. Each becomes a low
/// surrogate without a high one, which no text contains.
public final class TypedBytes {

    private static final int OFFSET = Character.MIN_LOW_SURROGATE;
    private static final int BYTE = 0xff;

    private TypedBytes() {
    }

    /// Returns the string from which [#of(String)] creates the same bytes again.
    public static String text(ByteString bytes) {
        if (bytes.isValidUtf8()) {
            return bytes.toStringUtf8();
        }
        StringBuilder text = new StringBuilder();
        bytes.forEach(b -> text.append((char) (b >= 0 ? b : OFFSET + (b & BYTE))));
        return text.toString();
    }

    /// Converts bytes that were read as ISO 8859-1, in which each is one character.
    public static String ofLatin(String bytes) {
        return text(ByteString.copyFrom(bytes, StandardCharsets.ISO_8859_1));
    }

    /// Returns the bytes of an argument.
    public static ByteString of(String text) {
        if (!isBinary(text)) {
            return ByteString.copyFromUtf8(text);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        text.codePoints().forEach(c -> bytes.writeBytes(isByte(c) ? new byte[] {(byte) c}
                : Character.toString(c).getBytes(StandardCharsets.UTF_8)));
        return ByteString.copyFrom(bytes.toByteArray());
    }

    /// Returns a string for the same bytes, in which control characters are bytes too. JLine would
    /// take them for commands to the terminal.
    public static String withoutControls(String text) {
        StringBuilder safe = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (Character.isISOControl(c)) {
                ByteString.copyFromUtf8(Character.toString(c))
                        .forEach(b -> safe.append((char) (OFFSET + (b & BYTE))));
            } else {
                safe.appendCodePoint(c);
            }
        });
        return safe.toString();
    }

    /// Writes an argument as `$'a\xff'`, which the shell reads back as the same bytes.
    public static String quoted(String text) {
        StringBuilder raw = new StringBuilder("$'");
        withoutControls(text).codePoints().forEach(c -> raw.append(isByte(c)
                ? "\\x" + HexFormat.of().toHexDigits((byte) c)
                : (c == '\'' || c == '\\' ? "\\" : "") + Character.toString(c)));
        return raw.append('\'').toString();
    }

    /// Whether an argument has bytes that are not UTF-8.
    public static boolean isBinary(String text) {
        return text.codePoints().anyMatch(TypedBytes::isByte);
    }

    /// Whether an argument comes from a file with another encoding, so that its bytes are unknown.
    public static boolean isDamaged(String text) {
        return text.codePoints()
                .anyMatch(c -> Character.getType(c) == Character.SURROGATE && !isByte(c));
    }

    private static boolean isByte(int codePoint) {
        return codePoint >= OFFSET && codePoint <= OFFSET + BYTE;
    }
}
