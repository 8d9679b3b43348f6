package kv.api.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads text as editors save it: UTF-8, or what a byte order mark says. Stateless.
public final class SavedText {

    /// The error for a text of which [#isDamaged(String)] is true.
    public static final String DAMAGED = "this is not valid UTF-8: save the file as UTF-8";

    /// Replaces invalid bytes. Unlike an exception of the decoder, which reads ahead, it appears in
    /// the line that has them. No valid text contains half of a surrogate pair.
    private static final String INVALID = String.valueOf(Character.MAX_LOW_SURROGATE);
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final int MAX_FILE_BYTES = 1 << 20;

    private SavedText() {
    }

    /// Decodes a stream. Waits for its first byte.
    public static BufferedReader of(InputStream bytes) throws IOException {
        InputStream buffered = new BufferedInputStream(bytes);
        return reader(buffered, charset(buffered));
    }

    /// Reads and decodes a small file, such as a key, a password or a token.
    public static String read(Path file) throws IOException {
        return decode(bytes(file));
    }

    /// Reads a small file.
    ///
    /// @throws IOException also if it is larger than a megabyte
    public static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new IOException(file + " is larger than a megabyte");
            }
            return bytes;
        }
    }

    /// Decodes a whole file. Here, UTF-16 needs no mark if it begins with a Latin character.
    public static String decode(byte[] bytes) {
        InputStream in = new ByteArrayInputStream(bytes);
        try {
            boolean unmarked = bytes.length > 1 && (bytes[0] == 0) != (bytes[1] == 0);
            return reader(in, !unmarked ? charset(in)
                    : bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE)
                    .readAllAsString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BufferedReader reader(InputStream bytes, Charset charset) {
        return new BufferedReader(new InputStreamReader(bytes, charset.newDecoder()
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
