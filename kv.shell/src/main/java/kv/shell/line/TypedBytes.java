package kv.shell.line;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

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

    /// Returns the bytes of an argument.
    public static ByteString of(String text) {
        if (text.codePoints().noneMatch(TypedBytes::isByte)) {
            return ByteString.copyFromUtf8(text);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        text.codePoints().forEach(c -> bytes.writeBytes(isByte(c) ? new byte[] {(byte) c}
                : Character.toString(c).getBytes(StandardCharsets.UTF_8)));
        return ByteString.copyFrom(bytes.toByteArray());
    }

    private static boolean isByte(int codePoint) {
        return codePoint >= OFFSET && codePoint <= OFFSET + BYTE;
    }
}
