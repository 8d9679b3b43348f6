package kv.member.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kv.member.config.RefusedStart;

/// Writes to the systemd journal through the socket that it offers for the output of services. Each
/// line is a record, which begins with its priority. While the journal does not accept records,
/// they are written to standard error, as in etcd. Owned by a [LogOutput].
final class JournalStream extends OutputStream {

    /// The socket of the running journal.
    static final Path SOCKET = Path.of("/run/systemd/journal/stdout");

    /// What the journal expects first on a connection, one field per line: the identifier, the
    /// unit, the default priority, whether lines begin with a priority, and whether records are
    /// also sent to syslog, the kernel log and the system's console.
    private static final String HEAD = "kvd\n\n6\n1\n0\n0\n0\n";
    private static final Map<String, Integer> PRIORITIES =
            Map.of("debug", 7, "info", 6, "warn", 4, "error", 3, "fatal", 2);

    private final Path socket;
    private SocketChannel channel;
    private int priority = PRIORITIES.get("info");

    private JournalStream(Path socket) throws IOException {
        this.socket = socket;
        this.channel = connect();
    }

    /// Connects to the journal.
    ///
    /// @throws RefusedStart if there is none, with etcd's text
    static JournalStream open(Path socket) {
        try {
            return new JournalStream(socket);
        } catch (IOException e) {
            throw RefusedStart.because("failed to verify flags",
                    "can't find journal (dial unixgram /run/systemd/journal/socket: connect: "
                            + (Files.exists(socket)
                                    ? e.getMessage() : "no such file or directory") + ")")
                    .advise("omit --log-outputs; systemd also takes the log from standard error");
        }
    }

    private SocketChannel connect() throws IOException {
        SocketChannel opened = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        try {
            send(opened, HEAD.getBytes(StandardCharsets.US_ASCII));
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    /// Sets the level of the next record.
    void level(String level) {
        priority = PRIORITIES.getOrDefault(level, PRIORITIES.get("info"));
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single});
    }

    @Override
    public void write(byte[] line, int offset, int length) throws IOException {
        byte[] record = new byte[length + 3];
        record[0] = '<';
        record[1] = (byte) ('0' + priority);
        record[2] = '>';
        System.arraycopy(line, offset, record, 3, length);
        try {
            send(channel, record);
        } catch (IOException e) {
            again(record, line);
        }
    }

    /// Connects again and sends a record, because the journal has been restarted.
    private void again(byte[] record, byte[] line) throws IOException {
        channel.close();
        try {
            channel = connect();
            send(channel, record);
        } catch (IOException e) {
            new FileOutputStream(FileDescriptor.err).write(line);
        }
    }

    private static void send(SocketChannel to, byte[] bytes) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
            to.write(rest);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
