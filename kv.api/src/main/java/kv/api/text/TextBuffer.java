package kv.api.text;

import com.google.protobuf.ByteString;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntFunction;

/// Collects text as the bytes that will be sent. Java's writers and streams take a lock for each
/// call, and convert bytes to characters and back. Not thread-safe.
public final class TextBuffer {

    private static final int INT_DIGITS = 10;

    private byte[] bytes;
    private int size;

    /// @param expectedBytes the first capacity
    public TextBuffer(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    /// What is written in place of some bytes. Immutable.
    public static final class Escapes {

        private final byte[][] byByte = new byte[256][];

        /// @param escape returns the text for an unsigned byte, or null to keep the byte
        public Escapes(IntFunction<String> escape) {
            for (int value = 0; value < byByte.length; value++) {
                String text = escape.apply(value);
                byByte[value] = text == null ? null : text.getBytes(StandardCharsets.UTF_8);
            }
        }

        /// By how much the escapes lengthen a text.
        public long addedBytes(byte[] text) {
            long added = 0;
            for (byte next : text) {
                added += byByte[next & 0xff] == null ? 0 : byByte[next & 0xff].length - 1;
            }
            return added;
        }
    }

    /// Appends a character of ASCII.
    public TextBuffer append(char ascii) {
        reserve(1);
        bytes[size++] = (byte) ascii;
        return this;
    }

    /// Appends a text in UTF-8.
    public TextBuffer append(String text) {
        return append(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Appends bytes unchanged.
    public TextBuffer append(byte[] text) {
        reserve(text.length);
        System.arraycopy(text, 0, bytes, size, text.length);
        size += text.length;
        return this;
    }

    /// Appends bytes unchanged.
    public TextBuffer append(ByteString text) {
        reserve(text.size());
        text.copyTo(bytes, size);
        size += text.size();
        return this;
    }

    /// Appends a number in decimal.
    public TextBuffer append(long number) {
        if (number < 0 || number > Integer.MAX_VALUE) {
            return append(Long.toString(number));
        }
        reserve(INT_DIGITS);
        int rest = (int) number;
        int end = size + 1;
        for (long limit = 10; limit <= rest; limit *= 10) {
            end++;
        }
        for (int at = end - 1; at >= size; at--) {
            bytes[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        size = end;
        return this;
    }

    /// Appends bytes, and replaces those that have an escape.
    public TextBuffer append(byte[] text, Escapes escapes) {
        reserve(text.length);
        // Local variables, because the first compiler would load fields again for each byte.
        byte[][] byByte = escapes.byByte;
        byte[] into = bytes;
        int at = size;
        for (int i = 0; i < text.length; i++) {
            byte[] escape = byByte[text[i] & 0xff];
            if (escape == null) {
                into[at++] = text[i];
                continue;
            }
            if (into.length - at < escape.length + text.length - i) {
                size = at;
                reserve(escape.length + text.length - i);
                into = bytes;
            }
            for (byte next : escape) {
                into[at++] = next;
            }
        }
        size = at;
        return this;
    }

    private void reserve(int moreBytes) {
        if (bytes.length - size < moreBytes) {
            grow(moreBytes);
        }
    }

    private void grow(int moreBytes) {
        int neededBytes = Math.addExact(size, moreBytes);
        bytes = Arrays.copyOf(bytes, Math.max(neededBytes, bytes.length + bytes.length / 2));
    }

    /// The length of the text in bytes.
    public int size() {
        return size;
    }

    /// Returns the text, and empties the buffer.
    public byte[] take() {
        byte[] text = Arrays.copyOf(bytes, size);
        size = 0;
        return text;
    }

    /// Prints the text, and empties the buffer.
    public void moveTo(PrintStream out) {
        out.write(bytes, 0, size);
        size = 0;
    }
}
