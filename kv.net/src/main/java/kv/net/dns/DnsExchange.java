package kv.net.dns;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// One DNS query to one name server, with a random id and from a new port. It opens its own
/// sockets, because dnsjava's sockets share a thread and a shutdown hook with the whole JVM.
final class DnsExchange {

    /// The maximum UDP payload that is advertised to the server (EDNS). It fits into any IPv6
    /// packet.
    private static final int DATAGRAM_BYTES = 1_232;

    private final Message query;
    private final InetSocketAddress server;
    private final int timeoutMs;

    DnsExchange(Record question, InetSocketAddress server, int timeoutMs) {
        this.query = Message.newQuery(question);
        this.server = server;
        this.timeoutMs = timeoutMs;
        query.addRecord(new OPTRecord(DATAGRAM_BYTES, 0, 0), Section.ADDITIONAL);
    }

    /// Asks over UDP, and again over TCP if the response is truncated.
    Message overUdp() throws IOException {
        var socket = new DatagramSocket();
        Optional<Message> whole = runWithTimeout(socket, () -> {
            socket.connect(server);
            byte[] wire = query.toWire();
            socket.send(new DatagramPacket(wire, wire.length));
            return receive(socket);
        });
        return whole.isPresent() ? whole.get() : overTcp();
    }

    /// Waits for the response to the query, and skips other datagrams. Returns empty if the
    /// response is truncated.
    private Optional<Message> receive(DatagramSocket socket) throws IOException {
        while (true) {
            var packet = new DatagramPacket(new byte[DATAGRAM_BYTES], DATAGRAM_BYTES);
            socket.receive(packet);
            Optional<Message> response =
                    parseResponse(Arrays.copyOf(packet.getData(), packet.getLength()));
            if (response.isPresent()) {
                return response.filter(message -> !message.getHeader().getFlag(Flags.TC));
            }
        }
    }

    Message overTcp() throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        return runWithTimeout(socket, () -> {
            socket.connect(server);
            byte[] wire = query.toWire();
            socket.getOutputStream().write(ByteBuffer.allocate(Short.BYTES + wire.length)
                    .putShort((short) wire.length).put(wire).array());
            var in = new DataInputStream(socket.getInputStream());
            return parseResponse(in.readNBytes(in.readUnsignedShort()));
        }).orElseThrow(() -> new IOException("invalid DNS response"));
    }

    /// Parses a message; empty if it is damaged or responds to another question.
    private Optional<Message> parseResponse(byte[] wire) {
        try {
            var message = new Message(wire);
            Header header = message.getHeader();
            return Optional.of(message).filter(unused -> header.getFlag(Flags.QR)
                    && header.getID() == query.getHeader().getID()
                    && query.getQuestion().equals(message.getQuestion()));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private interface QueryAttempt {
        Optional<Message> run() throws IOException;
    }

    /// Runs an exchange and closes its socket afterwards. The socket is also closed at the timeout,
    /// which ends a blocked call.
    private Optional<Message> runWithTimeout(Closeable socket, QueryAttempt attempt)
            throws IOException {
        var timer = new CompletableFuture<Void>().orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
        timer.whenComplete((nothing, failure) -> close(socket));
        try {
            return attempt.run();
        } catch (IOException e) {
            throw timer.isDone() ? new SocketTimeoutException("i/o timeout") : e;
        } finally {
            timer.complete(null);
        }
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // A failed close does not matter: the socket is no longer used.
        }
    }
}
