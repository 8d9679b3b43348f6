package kv.shell.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class GoTextTest {

    @Test
    void quotedBytesAreReadBackUnchanged() {
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) i;
        }
        ByteString bytes = ByteString.copyFrom(all);
        String quoted = GoText.quoted(bytes);

        assertEquals(bytes, GoText.unescaped(quoted.substring(1, quoted.length() - 1)));
    }

    /// The expected text is that of `strconv.Quote`.
    @Test
    void invisibleCharactersAreEscapedAsInGo() {
        String text = "\u0007\b\f\u000b\u007f\u0085\u00a0\u202e\u2028 \ue000\udb40\udc01";
        String quoted = GoText.quoted(ByteString.copyFromUtf8(text));

        assertEquals("\"\\a\\b\\f\\v\\x7f\\u0085\\u00a0\\u202e\\u2028 \\ue000\\U000e0001\"",
                quoted);
        assertEquals(text,
                GoText.unescaped(quoted.substring(1, quoted.length() - 1)).toStringUtf8());
        assertThrows(NumberFormatException.class, () -> GoText.unescaped("\\ud800"));
        assertThrows(NumberFormatException.class, () -> GoText.unescaped("\\Uffffffff"));
    }

    @Test
    void hexadecimalNamesEveryByte() {
        assertEquals("\\x66\\x6f\\x6f", GoText.hex(ByteString.copyFromUtf8("foo")));
        assertEquals("", GoText.hex(ByteString.EMPTY));
    }

    @Test
    void textThatCanBePrintedStaysAsItIs() {
        assertEquals("\"é世\"", GoText.quoted(ByteString.copyFromUtf8("é世")));
        assertEquals("\"line1\\nline2\"", GoText.quoted("line1\nline2"));
    }
}
