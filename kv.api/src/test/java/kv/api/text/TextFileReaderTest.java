package kv.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileReaderTest {

    private static final String TEXT = "näme: 😀\r\nb\r\n";

    private static byte[] saved(String text, String charset, boolean marked) throws IOException {
        return ((marked ? "\uFEFF" : "") + text).getBytes(charset);
    }

    private static BufferedReader reader(byte[] file) throws IOException {
        return TextFileReader.of(new ByteArrayInputStream(file));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void readsWhatWindowsSaves(String charset, boolean marked) throws IOException {
        for (String text : List.of(TEXT, "a", "")) {
            byte[] file = saved(text, charset, marked);
            assertEquals(text, TextFileReader.decode(file));
            assertEquals(text.lines().toList(), reader(file).lines().toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, false", "UTF-16BE, false", "UTF-32LE, true", "UTF-32BE, true"})
    void refusesOtherEncodingsOfAscii(String charset, boolean marked) throws IOException {
        byte[] file = saved("name: a\n", charset, marked);
        assertTrue(TextFileReader.hasInvalidBytes(TextFileReader.decode(file)));
        assertEquals(TextFileReader.INVALID_UTF8_MESSAGE,
                assertThrows(IOException.class, () -> reader(file).readLine()).getMessage());
    }

    @Test
    void readsTheLinesBeforeThatWithANul() throws IOException {
        BufferedReader lines = reader("put a 1\nput b\0 2\n".getBytes(StandardCharsets.UTF_8));
        assertEquals("put a 1", lines.readLine());
        assertThrows(IOException.class, lines::readLine);
    }

    @Test
    @Timeout(30)
    void readsAShortCommandFromAnOpenPipe() throws IOException {
        try (var writer = new PipedOutputStream(); var pipe = new PipedInputStream(writer)) {
            writer.write("ls\n".getBytes(StandardCharsets.UTF_8));
            assertEquals("ls", TextFileReader.of(pipe).readLine());
        }
    }
}
