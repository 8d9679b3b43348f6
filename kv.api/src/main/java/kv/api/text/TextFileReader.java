package kv.api.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/// Reads text files as editors save them: in UTF-8, or in the encoding that a byte order mark
/// indicates. A NUL is invalid, because it shows UTF-16 without a mark, or UTF-32. Stateless.
public final class TextFileReader {

    /// The error message for a text for which [#hasInvalidBytes(String)] is true.
    public static final String INVALID_UTF8_MESSAGE =
            "this is not valid UTF-8: save the file as UTF-8";

    /// A lone surrogate that stands for invalid bytes in decoded text; no valid text contains one.
    /// Unlike an exception of the decoder, which reads ahead, it appears in the line that has the
    /// invalid bytes.
    private static final String INVALID_BYTE_MARKER = String.valueOf(Character.MAX_LOW_SURROGATE);
    private static final int MAX_FILE_BYTES = 1 << 20;

    private TextFileReader() {
    }

    /// Returns a reader that decodes the stream, and fails when it reaches a NUL. Blocks until
    /// three bytes have arrived, to detect a byte order mark.
    public static BufferedReader of(InputStream bytes) throws IOException {
        return new BufferedReader(new NulRefusingReader(reader(bytes)));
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

    /// Decodes a whole file. Check the result with [#hasInvalidBytes(String)].
    public static String decode(byte[] bytes) {
        try {
            return IOUtils.toString(reader(new ByteArrayInputStream(bytes)))
                    .replace("\0", INVALID_BYTE_MARKER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("deprecation") // a program that embeds kvd may have a version without builder
    private static Reader reader(InputStream bytes) throws IOException {
        var buffered = new BufferedInputStream(bytes);
        buffered.mark(ByteOrderMark.UTF_8.length());
        ByteOrderMark mark = new BOMInputStream(buffered,
                ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE).getBOM();
        // The library's stream would hold back a first line such as "ls" until more input arrives.
        buffered.reset();
        buffered.skipNBytes(mark == null ? 0 : mark.length());
        Charset charset = Charset.forName(mark == null ? "UTF-8" : mark.getCharsetName());
        return new InputStreamReader(buffered, charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE).replaceWith(INVALID_BYTE_MARKER));
    }

    /// Whether decoding has replaced invalid bytes in this text, so that storing the text would
    /// change the data.
    public static boolean hasInvalidBytes(String text) {
        return text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE);
    }
}
