package kv.transport.peer.link;

import static kv.testing.Polling.await;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.api.spi.http.HttpHandler;
import kv.transport.ConnectionLimits;
import kv.transport.CountingMetrics;
import kv.transport.Listener;
import kv.transport.ListenerConfig;
import kv.transport.TestPort;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.TcpTransport;
import kv.transport.netty.UnixTransport;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.ProbingHandler;
import kv.transport.peer.SnapshotSink;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.client.PeerClient;

/// A member with links and a peer port but without Raft. It records the messages that it receives.
final class TestMember implements PeerEvents, AutoCloseable {

    static final long CLUSTER = 0xb1ebf03127284217L;
    private static final long PATIENCE_MS = 10_000;

    final long id;
    final CountingMetrics metrics = new CountingMetrics();
    final LinkedBlockingQueue<Message> heard = new LinkedBlockingQueue<>();
    final List<Runnable> untaken = new ArrayList<>();
    final Set<Long> removed = ConcurrentHashMap.newKeySet();
    final Set<Long> unreachable = ConcurrentHashMap.newKeySet();
    final Snapshots snapshots = new Snapshots();
    final Set<Long> gone = ConcurrentHashMap.newKeySet();
    volatile boolean expelled;
    volatile boolean takes = true;
    private final Port port;
    private final NettyPeerLinks links;

    private record Port(Listener listener, HttpProtocol http, PeerClient client) {
    }

    /// What the member takes, and has got, as a snapshot.
    static final class Snapshots {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        volatile boolean takesRows;
    }

    static TestMember open(long id) throws IOException {
        return new TestMember(id, CLUSTER, "http://127.0.0.1:0");
    }

    TestMember(long id, long cluster, String address) throws IOException {
        this(id, cluster, address, new Dialer(TestPort.LOOPS, 2_000));
    }

    TestMember(long id, long cluster, String address, Dialer dialer) throws IOException {
        this.id = id;
        URI url = URI.create(address);
        Listener listener = Listener.bind(new ListenerConfig("peer", url,
                UnixTransport.names(url) ? new UnixTransport() : new TcpTransport(),
                ConnectionLimits.standard()), TestPort.LOOPS, metrics);
        var self = new PeerIdentity(cluster, id, "3.7.1", List.of(listener.url().toString()));
        var client = new PeerClient(dialer);
        links = new NettyPeerLinks(self, TestPort.LOOPS, client, this, metrics, 16 << 20);
        List<HttpHandler> handlers = new ArrayList<>(links.handlers());
        handlers.add(new ProbingHandler(InstantSource.system()));
        var http = new HttpProtocol(HttpConfig.standard(AccessControl.none())
                .withTimeouts(60_000, 60_000, 100), handlers, metrics);
        listener.serve(List.of(http));
        port = new Port(listener, http, client);
    }

    URI url() {
        return port.listener().url();
    }

    NettyPeerLinks links() {
        return links;
    }

    TestMember connect(TestMember other) {
        links.connect(other.id, List.of(other.url()));
        return this;
    }

    static void pair(TestMember one, TestMember other) {
        one.connect(other);
        other.connect(one);
        await("both streams both ways",
                () -> one.links.member(other.id).streaming()
                        && other.links.member(one.id).streaming());
    }

    void send(MessageType type, TestMember to, long index) {
        links.send(List.of(Message.newBuilder().setType(type).setTo(to.id).setFrom(id)
                .setTerm(1).setIndex(index).build()));
    }

    Message hear() {
        try {
            Message message = heard.poll(PATIENCE_MS, TimeUnit.MILLISECONDS);
            return message == null ? fail("heard nothing") : message;
        } catch (InterruptedException e) {
            return fail(e);
        }
    }

    @Override
    public void received(Message message, Runnable taken) {
        heard.add(message);
        if (takes) {
            taken.run();
        } else {
            synchronized (untaken) {
                untaken.add(taken);
            }
        }
    }

    @Override
    public boolean takesSnapshotRows() {
        return snapshots.takesRows;
    }

    @Override
    public SnapshotSink snapshotRows(Message header) {
        return snapshot(header);
    }

    /// Accepts a snapshot and records its content.
    @Override
    public SnapshotSink snapshot(Message header) {
        heard.add(header);
        return new SnapshotSink() {
            @Override
            public void write(ByteBuffer bytes) {
                snapshots.bytes.write(bytes.array(), bytes.position(), bytes.remaining());
            }

            @Override
            public void finish() {
                // nothing is stored
            }

            @Override
            public void abandon(String reason) {
                // nothing is stored
            }
        };
    }

    void takeAll() {
        takes = true;
        synchronized (untaken) {
            untaken.forEach(Runnable::run);
            untaken.clear();
        }
    }

    @Override
    public boolean removed(long member) {
        return removed.contains(member);
    }

    @Override
    public void unreachable(long member) {
        unreachable.add(member);
    }

    @Override
    public void gone(long member) {
        gone.add(member);
    }

    /// Members with even ids do.
    @Override
    public boolean takesTermProposals() {
        return id % 2 == 0;
    }

    /// Refuses new connections, and keeps those that are open.
    void stopAccepting() {
        port.listener().stopAccepting();
    }

    @Override
    public void expelled() {
        expelled = true;
    }

    @Override
    public void close() {
        links.close();
        port.client().close();
        port.listener().stopAccepting();
        port.http().close();
        port.listener().close();
    }
}
