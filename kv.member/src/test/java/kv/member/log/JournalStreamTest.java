package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.member.config.RefusedStart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalStreamTest {

    private static final String HEAD = "kvd\n\n6\n1\n0\n0\n0\n";

    @TempDir
    private Path directory;

    private ServerSocketChannel journal(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(socket));
    }

    private static String received(SocketChannel connection) throws IOException {
        return new String(Channels.newInputStream(connection).readAllBytes(),
                StandardCharsets.UTF_8);
    }

    @Test
    void sendsEachRecordWithItsPriority() throws IOException {
        Path socket = directory.resolve("stdout");
        try (ServerSocketChannel journal = journal(socket)) {
            JournalStream stream = JournalStream.open(socket);
            try (SocketChannel connection = journal.accept()) {
                stream.level("warn");
                stream.write("one\n".getBytes(StandardCharsets.UTF_8));
                stream.level("info");
                stream.write("two\n".getBytes(StandardCharsets.UTF_8));
                stream.close();
                assertEquals(HEAD + "<4>one\n<6>two\n", received(connection));
            }
        }
    }

    @Test
    void connectsAgainAfterARestartOfTheJournal() throws IOException {
        Path socket = directory.resolve("stdout");
        JournalStream stream;
        try (ServerSocketChannel journal = journal(socket)) {
            stream = JournalStream.open(socket);
            journal.accept().close();
        }
        try (ServerSocketChannel journal = journal(socket)) {
            stream.write("one\n".getBytes(StandardCharsets.UTF_8));
            try (SocketChannel connection = journal.accept()) {
                stream.close();
                assertEquals(HEAD + "<6>one\n", received(connection));
            }
        }
    }

    @Test
    void refusesToStartWithoutAJournal() {
        assertEquals("can't find journal (dial unixgram /run/systemd/journal/socket: connect: no"
                        + " such file or directory)",
                assertThrows(RefusedStart.class,
                        () -> JournalStream.open(directory.resolve("none"))).reason());
    }
}
