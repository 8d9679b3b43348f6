package kv.net.dns;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.net.IpAddresses;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// A name server on a loopback port, for UDP and TCP.
final class DnsServer implements AutoCloseable {

    private static final int DATAGRAM_BYTES = 512;

    final List<Record> records = new CopyOnWriteArrayList<>();
    /// The names that were asked for, in order.
    final List<String> queriedNames = new CopyOnWriteArrayList<>();
    /// Names that get `SERVFAIL`.
    final Set<String> failingNames = ConcurrentHashMap.newKeySet();
    /// Names that get no response.
    final Set<String> unansweredNames = ConcurrentHashMap.newKeySet();

    private final ServerSocket tcp;
    private final DatagramSocket udp;

    private DnsServer(ServerSocket tcp, DatagramSocket udp) {
        this.tcp = tcp;
        this.udp = udp;
    }

    static DnsServer start() throws IOException {
        InetAddress loopback = IpAddresses.literal("127.0.0.1");
        var tcp = new ServerSocket(0, 0, loopback);
        try {
            var server = new DnsServer(tcp, new DatagramSocket(tcp.getLocalPort(), loopback));
            Thread.startVirtualThread(server::serveUdp);
            Thread.startVirtualThread(server::serveTcp);
            return server;
        } catch (BindException e) {
            try (tcp) {
                return start();
            }
        }
    }

    int port() {
        return tcp.getLocalPort();
    }

    void add(String name, int type, String data) throws IOException {
        records.add(Record.fromString(Name.fromString(name), type, DClass.IN, 3_600, data, null));
    }

    /// Serves UDP queries. Before each response it sends a damaged datagram and an NXDOMAIN with
    /// the wrong id, which the client must skip.
    private void serveUdp() {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[DATAGRAM_BYTES], DATAGRAM_BYTES);
                udp.receive(packet);
                Message response = respond(new Message(packet.getData()));
                var stray = new Message(response.getHeader().getID() ^ 1);
                stray.addRecord(response.getQuestion(), Section.QUESTION);
                stray.getHeader().setFlag(Flags.QR);
                stray.getHeader().setRcode(Rcode.NXDOMAIN);
                send(new byte[3], packet);
                send(stray.toWire(), packet);
                if (!unansweredNames.contains(response.getQuestion().getName().toString())) {
                    send(response.toWire(DATAGRAM_BYTES), packet);
                }
            }
        } catch (IOException e) {
            // The test has closed the socket.
        }
    }

    private void send(byte[] wire, DatagramPacket query) throws IOException {
        udp.send(new DatagramPacket(wire, wire.length, query.getSocketAddress()));
    }

    private void serveTcp() {
        while (!tcp.isClosed()) {
            try (Socket client = tcp.accept()) {
                var in = new DataInputStream(client.getInputStream());
                byte[] wire = respond(new Message(in.readNBytes(in.readUnsignedShort()))).toWire();
                var out = new DataOutputStream(client.getOutputStream());
                out.writeShort(wire.length);
                out.write(wire);
            } catch (IOException e) {
                // The test has closed the socket.
            }
        }
    }

    private Message respond(Message query) {
        Record question = query.getQuestion();
        queriedNames.add(question.getName().toString());
        var response = new Message(query.getHeader().getID());
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setFlag(Flags.RA);
        response.addRecord(question, Section.QUESTION);
        List<Record> known = records.stream()
                .filter(record -> record.getName().equals(question.getName())).toList();
        known.stream().filter(record -> record.getType() == question.getType())
                .forEach(record -> response.addRecord(record, Section.ANSWER));
        response.getHeader().setRcode(failingNames.contains(question.getName().toString())
                ? Rcode.SERVFAIL : known.isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR);
        return response;
    }

    @Override
    public void close() throws IOException {
        udp.close();
        tcp.close();
    }
}
