package kv.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceReaderTest {

    @TempDir
    private Path directory;

    private String open(int thread, String name) {
        String path = directory.resolve(name).toString().chars()
                .mapToObj("\\x%02x"::formatted).collect(Collectors.joining());
        return thread + " openat(AT_FDCWD, \"" + path + "\", O_RDWR|O_CREAT, 0644) = 5\n";
    }

    /// The second file gets the number of the first one, whose close has not returned yet.
    @Test
    void recordsAFileWhoseNumberIsReusedDuringAClose() throws IOException {
        Path trace = Files.writeString(directory.resolve("trace"), open(1, "a")
                + "1 close(5 <unfinished ...>\n" + open(2, "b")
                + "1 <... close resumed>) = 0\n"
                + "2 write(5, \"\\x61\", 1) = 1\n");
        Recording recording = TraceReader.read(trace, directory);
        assertEquals(1, recording.steps().stream()
                .filter(Recording.Write.class::isInstance).count());
    }

    @Test
    void followsPositionsAndGatheringWrites() throws IOException {
        assertEquals("axyez", contentAfter(open(1, "a") + """
                1 writev(5, [{iov_base="\\x61", iov_len=1}, {iov_base="\\x62\\x63\\x64", \
                iov_len=3}], 2) = 3
                1 lseek(5, 0, SEEK_SET) = 0
                1 read(0x5, 0x7f00, 0x1) = 0x1
                1 write(5, "\\x78\\x79", 2) = 2
                1 pwritev(5, [{iov_base="\\x65", iov_len=1}], 1, 3) = 1
                """ + open(1, "a").replace("O_CREAT", "O_APPEND") + """
                1 write(5, "\\x7a", 1) = 1
                """));
    }

    @Test
    void refusesACallThatItCannotFollow() throws IOException {
        assertEquals("", contentAfter(open(1, "a") + "1 sendfile(6, 7, NULL, 5) = 5\n"));
        assertThrows(IllegalStateException.class,
                () -> contentAfter(open(1, "a") + "1 sendfile(5, 7, NULL, 5) = 5\n"));
    }

    /// The content of the file `a` after these calls, if nothing is lost.
    private String contentAfter(String calls) throws IOException {
        Recording recording =
                TraceReader.read(Files.writeString(directory.resolve("trace"), calls), directory);
        Path after = directory.resolve("after");
        new PowerLoss(recording, recording.steps().size(), 0, 0, new Random(1)).into(after);
        return Files.readString(after.resolve("a"));
    }
}
