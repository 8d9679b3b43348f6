package kv.api.text;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Prints text on a terminal. Control characters appear as `\x1b`, so that a key or value cannot
/// change colors or move the cursor. Line feeds and tabs stay.
public final class TerminalText extends FilterOutputStream {

    private static final int DELETE = 0x7f;
    /// The first byte of U+0080 to U+00BF in UTF-8. The first half are control characters, too.
    private static final int LATIN = 0xc2;
    private static final int LATIN_CONTROLS_END = 0xa0;
    private static final int CONTINUATION = 0x80;

    private boolean afterLatin;

    public TerminalText(OutputStream terminal) {
        super(terminal);
    }

    /// Returns a text as such a stream would print it.
    public static String of(String text) {
        var shown = new ByteArrayOutputStream();
        var filter = new TerminalText(shown);
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            filter.add(Byte.toUnsignedInt(b), shown);
        }
        return shown.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream(length);
        for (int i = offset; i < offset + length; i++) {
            add(bytes[i] & 0xff, text);
        }
        out.write(text.toByteArray());
    }

    private void add(int b, ByteArrayOutputStream text) {
        if (afterLatin) {
            afterLatin = false;
            boolean control = b >= CONTINUATION && b < LATIN_CONTROLS_END;
            if (control) {
                escape(LATIN, text);
                escape(b, text);
                return;
            }
            text.write(LATIN);
        }
        if (b == LATIN) {
            afterLatin = true;
        } else if (b < ' ' && b != '\n' && b != '\t' || b == DELETE) {
            escape(b, text);
        } else {
            text.write(b);
        }
    }

    private static void escape(int b, ByteArrayOutputStream text) {
        text.writeBytes(("\\x" + HexFormat.of().toHexDigits((byte) b))
                .getBytes(StandardCharsets.US_ASCII));
    }
}
