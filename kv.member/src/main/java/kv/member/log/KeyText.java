package kv.member.log;

import com.google.protobuf.ByteString;
import java.util.HexFormat;

/// Escapes keys as text that is safe in a terminal and loses no information.
public final class KeyText {
    private KeyText() {
    }

    /// Doubles backslashes, and writes the bytes of control characters as `\xNN`. In a key that is
    /// not valid UTF-8, all bytes outside of ASCII are written so.
    public static String of(ByteString key) {
        var text = new StringBuilder(key.size());
        if (key.isValidUtf8()) {
            key.toStringUtf8().codePoints().forEach(point -> append(text, point));
            return text.toString();
        }
        for (byte one : key) {
            if (one < 0) {
                escape(text, one);
            } else {
                append(text, one);
            }
        }
        return text.toString();
    }

    private static void append(StringBuilder text, int point) {
        if (Character.isISOControl(point) || Character.getType(point) == Character.FORMAT) {
            ByteString.copyFromUtf8(Character.toString(point)).forEach(one -> escape(text, one));
        } else if (point == '\\') {
            text.append("\\\\");
        } else {
            text.appendCodePoint(point);
        }
    }

    private static void escape(StringBuilder text, byte one) {
        HexFormat.of().toHexDigits(text.append("\\x"), one);
    }
}
