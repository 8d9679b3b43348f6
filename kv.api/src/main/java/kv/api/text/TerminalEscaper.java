package kv.api.text;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// An output stream that makes text safe for a terminal. Control characters and bytes that are not
/// UTF-8 are escaped, as in `\x1b`, so that a key or value cannot change colors or move the cursor.
/// Line feeds and tabs stay.
public final class TerminalEscaper extends FilterOutputStream {

    private static final int CONTINUATION_BYTE = 0x80;
    private static final int TWO_BYTE_LEAD = 0xc0;
    private static final int THREE_BYTE_LEAD = 0xe0;
    private static final int FOUR_BYTE_LEAD = 0xf0;

    /// The bytes received so far of an incomplete UTF-8 character.
    private final byte[] pendingBytes = new byte[4];
    private int pendingCount;

    public TerminalEscaper(OutputStream terminal) {
        super(terminal);
    }

    /// Returns the text with its control characters escaped, as this stream would print it.
    public static String of(String text) {
        var shown = new ByteArrayOutputStream();
        var filter = new TerminalEscaper(shown);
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
        if (pendingCount > 0 && (b < CONTINUATION_BYTE || b >= TWO_BYTE_LEAD)) {
            flushCharacter(text);
        }
        if (b < CONTINUATION_BYTE && (!Character.isISOControl(b) || b == '\n' || b == '\t')) {
            text.write(b);
            return;
        }
        pendingBytes[pendingCount++] = (byte) b;
        int first = Byte.toUnsignedInt(pendingBytes[0]);
        if (pendingCount == (first < TWO_BYTE_LEAD ? 1
                : first < THREE_BYTE_LEAD ? 2 : first < FOUR_BYTE_LEAD ? 3 : 4)) {
            flushCharacter(text);
        }
    }

    private void flushCharacter(ByteArrayOutputStream text) {
        byte[] bytes = Arrays.copyOf(pendingBytes, pendingCount);
        pendingCount = 0;
        String character = new String(bytes, StandardCharsets.UTF_8);
        if (Arrays.equals(bytes, character.getBytes(StandardCharsets.UTF_8))
                && !Character.isISOControl(character.codePointAt(0))) {
            text.writeBytes(bytes);
            return;
        }
        for (byte b : bytes) {
            escape(b, text);
        }
    }

    private static void escape(byte b, ByteArrayOutputStream text) {
        text.writeBytes(("\\x" + HexFormat.of().toHexDigits(b))
                .getBytes(StandardCharsets.US_ASCII));
    }
}
