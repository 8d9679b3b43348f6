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

    /// Text of ASCII and invalid bytes are quoted by a table, all other text by its characters.
    @Test
    void bytesAreQuotedLikeText() {
        for (char next = 0; next < 0x100; next++) {
            String text = "a" + next + "b";
            assertEquals(GoText.quoted(text), GoText.quoted(ByteString.copyFromUtf8(text)));
        }
        assertEquals("\"a\\x00\\\"\\x7f\\xff\\n\"",
                GoText.quoted(ByteString.fromHex("6100227fff0a")));
    }

    @Test
    void textThatCanBePrintedStaysAsItIs() {
        assertEquals("\"é世\"", GoText.quoted(ByteString.copyFromUtf8("é世")));
        assertEquals("\"line1\\nline2\"", GoText.quoted("line1\nline2"));
    }
}
