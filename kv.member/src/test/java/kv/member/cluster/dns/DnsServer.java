package kv.member.cluster.dns;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A DNS server on a loopback port that knows a few SRV records (RFC 1035, RFC 2782).
final class DnsServer implements AutoCloseable {

    private static final int SRV = 33;
    private static final int NO_SUCH_NAME = 3;
    private static final int HEADER_BYTES = 12;

    private final DatagramSocket socket;
    private final Map<String, List<ServiceRecords.Target>> records;

    private DnsServer(DatagramSocket socket, Map<String, List<ServiceRecords.Target>> records) {
        this.socket = socket;
        this.records = records;
    }

    /// @param records the records by name, such as `_etcd-client._tcp.example.test`
    static DnsServer start(Map<String, List<ServiceRecords.Target>> records) throws IOException {
        var server = new DnsServer(
                new DatagramSocket(0, InetAddress.getLoopbackAddress()), records);
        Thread.ofPlatform().daemon().start(server::answer);
        return server;
    }

    /// The server's URL for the system property `java.naming.provider.url`.
    String url() {
        return "dns://127.0.0.1:" + socket.getLocalPort();
    }

    private void answer() {
        var packet = new DatagramPacket(new byte[512], 512);
        while (!socket.isClosed()) {
            try {
                packet.setLength(512);
                socket.receive(packet);
                byte[] response = response(packet.getData());
                socket.send(new DatagramPacket(
                        response, response.length, packet.getSocketAddress()));
            } catch (IOException e) {
                // Ends when the test closes the socket.
            }
        }
    }

    private byte[] response(byte[] query) throws IOException {
        List<String> labels = new ArrayList<>();
        int at = HEADER_BYTES;
        while (query[at] != 0) {
            labels.add(new String(query, at + 1, query[at], StandardCharsets.US_ASCII));
            at += query[at] + 1;
        }
        int questionEnd = at + 5;
        List<ServiceRecords.Target> found =
                records.getOrDefault(String.join(".", labels), List.of());
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.write(query, 0, 2);
        out.writeShort(0x8580 | (found.isEmpty() ? NO_SUCH_NAME : 0));
        out.writeShort(1);
        out.writeShort(found.size());
        out.writeInt(0);
        out.write(query, HEADER_BYTES, questionEnd - HEADER_BYTES);
        for (ServiceRecords.Target target : found) {
            write(target, out);
        }
        return bytes.toByteArray();
    }

    private static void write(ServiceRecords.Target target, DataOutputStream out)
            throws IOException {
        byte[] host = name(target.host());
        out.writeShort(0xC000 | HEADER_BYTES);
        out.writeShort(SRV);
        out.writeShort(1);
        out.writeInt(60);
        out.writeShort(6 + host.length);
        out.writeShort(target.priority());
        out.writeShort(target.weight());
        out.writeShort(target.port());
        out.write(host);
    }

    private static byte[] name(String host) {
        var bytes = new ByteArrayOutputStream();
        for (String label : host.split("\\.")) {
            bytes.write(label.length());
            bytes.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
        }
        bytes.write(0);
        return bytes.toByteArray();
    }

    @Override
    public void close() {
        socket.close();
    }
}
