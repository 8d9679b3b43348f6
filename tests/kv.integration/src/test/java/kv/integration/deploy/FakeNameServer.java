package kv.integration.deploy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;

/// A DNS server for the names and addresses of the running containers, like that of Kubernetes.
final class FakeNameServer implements AutoCloseable {

    private static final int PORT = 53;
    private static final int DATAGRAM_BYTES = 512;
    private static final int TTL_SECONDS = 30;

    private final Map<String, List<Record>> hosts = new ConcurrentHashMap<>();
    private final DatagramSocket socket;

    FakeNameServer(InetAddress address) throws IOException {
        socket = new DatagramSocket(PORT, address);
        Thread.ofPlatform().daemon().name("dns").start(this::serve);
    }

    void add(String host, InetAddress address) throws IOException {
        Name name = Name.fromString(host, Name.root);
        hosts.put(host, List.of(new ARecord(name, DClass.IN, TTL_SECONDS, address),
                new PTRRecord(ReverseMap.fromAddress(address), DClass.IN, TTL_SECONDS, name)));
    }

    void remove(String host) {
        hosts.remove(host);
    }

    private void serve() {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[DATAGRAM_BYTES], DATAGRAM_BYTES);
                socket.receive(packet);
                packet.setData(respond(new Message(packet.getData())).toWire());
                socket.send(packet);
            }
        } catch (IOException _) {
            // The test has closed the socket.
        }
    }

    private Message respond(Message query) {
        Record question = query.getQuestion();
        List<Record> known = hosts.values().stream().flatMap(List::stream)
                .filter(record -> record.getName().equals(question.getName())).toList();
        var response = new Message(query.getHeader().getID());
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setFlag(Flags.RA);
        response.getHeader().setRcode(known.isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR);
        response.addRecord(question, Section.QUESTION);
        known.stream().filter(record -> record.getType() == question.getType())
                .forEach(record -> response.addRecord(record, Section.ANSWER));
        return response;
    }

    @Override
    public void close() {
        socket.close();
    }
}
