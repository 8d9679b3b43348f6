package kv.api.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads text files as editors save them: in UTF-8, or in the encoding that a byte order mark
/// indicates. Stateless.
public final class TextFileReader {

    /// The error message for a text for which [#hasInvalidBytes(String)] is true.
    public static final String INVALID_UTF8_MESSAGE =
            "this is not valid UTF-8: save the file as UTF-8";

    /// A lone surrogate that stands for invalid bytes in decoded text; no valid text contains one.
    /// Unlike an exception of the decoder, which reads ahead, it appears in the line that has the
    /// invalid bytes.
    private static final String INVALID_BYTE_MARKER = String.valueOf(Character.MAX_LOW_SURROGATE);
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final int MAX_FILE_BYTES = 1 << 20;

    private TextFileReader() {
    }

    /// Returns a reader that decodes the stream. Blocks until the first byte arrives, to detect a
    /// byte order mark.
    public static BufferedReader of(InputStream bytes) throws IOException {
        InputStream buffered = new BufferedInputStream(bytes);
        return reader(buffered, detectCharset(buffered));
    }

    /// Reads and decodes a small file, such as a key, a password or a token.
    public static String read(Path file) throws IOException {
        return decode(readBytes(file));
    }

    /// Reads a small file.
    ///
    /// @throws IOException also if it is larger than a megabyte
    public static byte[] readBytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new IOException(file + " is larger than a megabyte");
            }
            return bytes;
        }
    }

    /// Decodes a whole file. UTF-16 is recognised even without a byte order mark if the text begins
    /// with a Latin character.
    public static String decode(byte[] bytes) {
        InputStream in = new ByteArrayInputStream(bytes);
        try {
            boolean unmarked = bytes.length > 1 && (bytes[0] == 0) != (bytes[1] == 0);
            var text = new StringWriter(bytes.length);
            reader(in, !unmarked ? detectCharset(in)
                    : bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE)
                    .transferTo(text);
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BufferedReader reader(InputStream bytes, Charset charset) {
        return new BufferedReader(new InputStreamReader(bytes, charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE).replaceWith(INVALID_BYTE_MARKER)));
    }

    private static Charset detectCharset(InputStream bytes) throws IOException {
        for (Charset charset : List.of(
                StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            if (skipIfPresent(bytes, BYTE_ORDER_MARK.getBytes(charset))) {
                return charset;
            }
        }
        return StandardCharsets.UTF_8;
    }

    private static boolean skipIfPresent(InputStream bytes, byte[] mark) throws IOException {
        bytes.mark(mark.length);
        for (byte expected : mark) {
            if (bytes.read() != Byte.toUnsignedInt(expected)) {
                bytes.reset();
                return false;
            }
        }
        return true;
    }

    /// Whether decoding has replaced invalid bytes in this text, so that storing the text would
    /// change the data.
    public static boolean hasInvalidBytes(String text) {
        return text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE);
    }
}
