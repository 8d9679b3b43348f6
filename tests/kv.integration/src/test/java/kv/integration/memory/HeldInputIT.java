package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Fills a port of a member of 256 MB with connections, which all send one sort of [HeldInput]. The
/// member must go on serving, and have all its memory for requests back when they have left.
@Tag("long")
class HeldInputIT {

    /// More than the console and a metrics port accept on any member.
    private static final int SMALL_PORT_CLIENTS = 520;
    private static final Duration MAX_SENDING = Duration.ofSeconds(30);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60L * Await.TIMEOUT_FACTOR);
    /// The member has stopped reading if it takes no byte in this many rounds.
    private static final int IDLE_ROUNDS = 20;
    private static final int ROUND_PAUSE_MS = 100;

    private final ReservedPorts ports = new ReservedPorts();
    private final List<Closeable> sockets = new ArrayList<>();
    @TempDir
    private Path folder;
    private ProcessMember member;

    /// A connection, and what it has yet to send.
    private record Sender(SocketChannel socket, ByteBuffer unsent) {

        /// Returns whether the member has taken any bytes.
        boolean send() {
            try {
                return unsent.hasRemaining() && socket.finishConnect() && socket.write(unsent) > 0;
            } catch (IOException _) {
                unsent.position(unsent.limit()); // the member may refuse such a client
                return false;
            }
        }
    }

    @BeforeEach
    void createMember() throws IOException {
        member = ProcessMember.kvd(folder.resolve("m")).with("--memory-limit", "256m");
    }

    @AfterEach
    void stop() throws IOException {
        disconnect();
        member.close();
        ports.close();
    }

    private void disconnect() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    /// The member finds all the ends at once, and then reads all that the clients have sent.
    private void disconnectInOneTurn() throws IOException {
        member.process().signal("STOP");
        try {
            disconnect();
        } finally {
            member.process().signal("CONT");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMemberServesBesideHeldInput(HeldInput input) throws IOException {
        switch (input) {
            case METRICS_UNREAD_PAGES -> fillOwnPort(input, "--listen-metrics-urls");
            case CONSOLE_SMALL_FIELDS -> fillOwnPort(input, "--listen-admin-urls");
            default -> {
                member.start();
                put(1);
                send(input, member.clientUrl(), freeConnections());
            }
        }
        assertServes();
    }

    private void fillOwnPort(HeldInput input, String flag) throws IOException {
        URI url = ports.reserveUrl();
        member.start(flag, url);
        send(input, url, SMALL_PORT_CLIENTS);
    }

    /// The record is incomplete, and arrives when the member reads into its largest buffers.
    @Test
    void aMemberServesBesideIncompleteTlsRecords() throws IOException, GeneralSecurityException {
        var certificates = new ClientCertificates();
        URI url = URI.create("https://" + ports.reserveUrl().getAuthority());
        member.start(certificates.writeMemberFiles(folder),
                "--listen-client-urls", member.clientUrl() + "," + url);
        put(1);
        SSLSocketFactory tls = certificates.newClient().getSocketFactory();
        byte[] frames =
                HeldInput.http2(HeldInput.ignoredFrames()).getBytes(StandardCharsets.ISO_8859_1);
        // A connection with a client certificate counts as 20 KB, of the 56 MB for connections.
        for (int i = 0; i < 2500; i++) {
            var plain = new Socket(url.getHost(), url.getPort());
            sockets.add(plain);
            plain.setTcpNoDelay(true);
            plain.setSoTimeout((int) CALL_TIMEOUT.toMillis());
            Socket secure = tls.createSocket(plain, url.getHost(), url.getPort(), false);
            secure.getOutputStream().write(frames);
            plain.getOutputStream().write(new byte[] {23, 3, 3, 0x40, 0, 1});
        }
        assertServes();
    }

    /// The connections that the client port still accepts, except a few for the test's own calls.
    private int freeConnections() throws IOException {
        int limit = (int) member.metric(
                Pattern.quote("kvd_client_capacity_limit{resource=\"connections\"}"));
        assertTrue(limit > 3000, "only " + limit + " connections; raise the open file limit");
        return limit - 8;
    }

    private void send(HeldInput input, URI url, int count) throws IOException {
        List<Sender> senders = new ArrayList<>();
        byte[] shared = {};
        for (int client = 0; client < count; client++) {
            byte[] bytes = input.bytes(client);
            shared = Arrays.equals(bytes, shared) ? shared : bytes;
            SocketChannel socket = SocketChannel.open();
            sockets.add(socket);
            socket.setOption(StandardSocketOptions.SO_RCVBUF, 4096).configureBlocking(false);
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort()));
            senders.add(new Sender(socket, ByteBuffer.wrap(shared)));
        }
        long endNs = System.nanoTime() + MAX_SENDING.toNanos();
        int idleRounds = 0;
        while (idleRounds < IDLE_ROUNDS && System.nanoTime() < endNs) {
            idleRounds = senders.stream().filter(Sender::send).count() > 0 ? 0 : idleRounds + 1;
            Await.pause(ROUND_PAUSE_MS);
        }
    }

    private void assertServes() throws IOException {
        try {
            put(1);
            disconnectInOneTurn();
            member.process().await("the input is released", () -> used("unread") == 0
                    && used("requests") == 0 && used("responses") == 0);
            put(1_000_000);
            assertFalse(member.log().contains("OutOfMemoryError"), member.process()::tail);
        } finally {
            assertTrue(member.isRunning(), member.process()::tail);
        }
    }

    /// Returns -1 while the member refuses its metrics.
    private double used(String share) {
        try {
            return member.metric(Pattern.quote("kvd_memory_used_bytes{share=\"" + share + "\"}"));
        } catch (IOException _) {
            return -1;
        }
    }

    private void put(int valueBytes) {
        PutRequest request = PutRequest.newBuilder().setKey(StoreFiller.text("probe"))
                .setValue(ByteString.copyFrom(new byte[valueBytes])).build();
        assertTrue(member.rpc().serverStreaming("etcdserverpb.KV/Put", request,
                PutResponse.getDefaultInstance(), "", CALL_TIMEOUT).next().hasHeader());
    }
}
