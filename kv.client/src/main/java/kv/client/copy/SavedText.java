package kv.client.copy;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Reads text as editors save it: UTF-8, or what a byte order mark says. Stateless.
public final class SavedText {

    /// The error for a text of which [#isDamaged(String)] is true.
    public static final String DAMAGED = "this is not valid UTF-8: save the file as UTF-8";

    /// Replaces invalid bytes. Unlike an exception of the decoder, which reads ahead, it appears in
    /// the line that has them. No valid text contains half of a surrogate pair.
    private static final String INVALID = String.valueOf(Character.MAX_LOW_SURROGATE);
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private SavedText() {
    }

    /// Decodes a stream. Waits for its first byte.
    public static BufferedReader of(InputStream bytes) throws IOException {
        InputStream buffered = new BufferedInputStream(bytes);
        return new BufferedReader(new InputStreamReader(buffered, charset(buffered).newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE).replaceWith(INVALID)));
    }

    private static Charset charset(InputStream bytes) throws IOException {
        for (Charset charset : List.of(
                StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            if (skips(bytes, BYTE_ORDER_MARK.getBytes(charset))) {
                return charset;
            }
        }
        return StandardCharsets.UTF_8;
    }

    private static boolean skips(InputStream bytes, byte[] mark) throws IOException {
        bytes.mark(mark.length);
        for (byte expected : mark) {
            if (bytes.read() != Byte.toUnsignedInt(expected)) {
                bytes.reset();
                return false;
            }
        }
        return true;
    }

    /// Whether a part of the text had invalid bytes, so that storing it would change it.
    public static boolean isDamaged(String text) {
        return text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE);
    }
}
