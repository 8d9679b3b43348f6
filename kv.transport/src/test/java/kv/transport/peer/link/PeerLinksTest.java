package kv.transport.peer.link;

import static kv.testing.Polling.await;
import static kv.transport.peer.link.TestMember.pair;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.raftpb.Entry;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.testing.FreePorts;
import kv.testing.HostFeature;
import kv.transport.RawClient;
import kv.transport.TestPort;
import kv.transport.peer.SnapshotSource;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests links between members in one process over real sockets.
class PeerLinksTest {

    @Test
    void transfersAppendsAndOtherMessagesInOrder() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            pair(one, two);
            for (int i = 1; i <= 500; i++) {
                one.send(MessageType.MsgApp, two, i);
            }
            for (int i = 1; i <= 500; i++) {
                assertEquals(i, two.hear().getIndex());
            }
            two.send(MessageType.MsgAppResp, one, 500);
            assertEquals(MessageType.MsgAppResp, one.hear().getType());
        }
    }

    @Test
    void transfersMessagesThroughUnixSockets(@TempDir Path directory) throws IOException {
        try (var one = new TestMember(1, TestMember.CLUSTER, "unix://" + directory + "/one");
                var two = new TestMember(2, TestMember.CLUSTER, "unix://" + directory + "/two")) {
            pair(one, two);
            one.send(MessageType.MsgApp, two, 7);
            assertEquals(7, two.hear().getIndex());
            two.send(MessageType.MsgAppResp, one, 7);
            assertEquals(MessageType.MsgAppResp, one.hear().getType());
        }
    }

    @Test
    void transfersLargeAppends() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            pair(one, two);
            Message.Builder append = Message.newBuilder().setType(MessageType.MsgApp)
                    .setTo(2).setFrom(1).setTerm(3).setLogTerm(2).setIndex(10).setCommit(9);
            ByteString content = ByteString.copyFrom(new byte[100_000]);
            for (int i = 11; i <= 60; i++) {
                append.addEntries(Entry.newBuilder().setTerm(3).setIndex(i).setData(content));
            }
            one.links().send(List.of(append.build()));
            assertEquals(append.build(), two.hear());
            Message next = append.clone().setLogTerm(3).setIndex(60).clearEntries().build();
            one.links().send(List.of(next));
            assertEquals(next, two.hear());
        }
    }

    /// A new member knows the other members before they have applied its addition. They do not
    /// request streams from it, so its messages are posted.
    @Test
    void postsToAMemberWithoutStreams() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            one.connect(two);
            one.send(MessageType.MsgHeartbeatResp, two, 7);
            assertEquals(7, two.hear().getIndex());
        }
    }

    /// A write would be applied twice, or a leader of etcd could confirm a stale read.
    @ParameterizedTest
    @EnumSource(names = {"MsgProp", "MsgReadIndex"})
    void doesNotPostAMessageAgainIfItsResponseIsLost(MessageType type) throws IOException {
        AtomicInteger posts = new AtomicInteger();
        try (var one = TestMember.open(1); TestPort two = new TestPort().with("/raft", exchange -> {
            if (!exchange.method().equals("POST")) {
                return; // a refused stream would make the member inactive, at any moment
            }
            if (posts.incrementAndGet() == 1) {
                exchange.respond(204, Map.of(), new byte[0]);
            } else {
                exchange.stream(200, Map.of()).breakOff();
            }
        }).open()) {
            one.links().connect(2, List.of(two.url()));
            List<Message> message = List.of(
                    Message.newBuilder().setType(type).setTo(2).setFrom(1).build());
            one.links().send(message);
            await("reached", () -> one.links().activeSinceNs(2) != NettyPeerLinks.NEVER);
            one.links().send(message);
            await("unreachable", () -> one.unreachable.contains(2L));
            assertEquals(2, posts.get());
        }
    }

    @Test
    void respondsToAnUnknownMemberAtItsAdvertisedUrl() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            one.connect(two);
            one.send(MessageType.MsgApp, two, 1);
            two.hear();
            two.send(MessageType.MsgAppResp, one, 1);
            assertEquals(MessageType.MsgAppResp, one.hear().getType());
            two.connect(one);
            await("streams", () -> two.links().member(1) != null
                    && two.links().activeSinceNs(1) != NettyPeerLinks.NEVER);
        }
    }

    /// Holds a port on which no process listens, so that the system gives it to no other process.
    private static Socket reservePort() throws IOException {
        var holder = new Socket();
        FreePorts.reserve(holder);
        return holder;
    }

    @Test
    void reportsMessagesThatWereNotDelivered() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2); var dead = reservePort()) {
            int port = dead.getLocalPort();
            one.links().connect(3, List.of(URI.create("http://127.0.0.1:" + port)));
            pair(one, two);
            one.links().send(List.of(Message.newBuilder().setType(MessageType.MsgHeartbeat)
                    .setTo(3).setFrom(1).setTerm(1).build()));
            one.send(MessageType.MsgHeartbeat, two, 1);
            assertEquals(1, two.hear().getIndex());
            await("unreachable", () -> one.unreachable.contains(3L));
        }
    }

    @Test
    void usesAnotherUrlWhenOneFails() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2); var dead = reservePort()) {
            int port = dead.getLocalPort();
            two.connect(one);
            one.links().connect(2,
                    List.of(URI.create("http://127.0.0.1:" + port), two.url()));
            await("reached", () -> one.links().activeSinceNs(2) != NettyPeerLinks.NEVER);
        }
    }

    /// An invalid port in a peer URL must not stop the links: an operator may correct the URL
    /// later.
    @Test
    void continuesDialingAfterAnInvalidUrl() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            one.links().connect(2, List.of(URI.create("http://127.0.0.1:99999")));
            one.send(MessageType.MsgHeartbeat, two, 1);
            await("unreachable", () -> one.unreachable.contains(2L));
            pair(one, two);
        }
    }

    /// If a peer reads nothing, messages for it wait at the sender, and those above the limit are
    /// dropped. Other members are not affected.
    @Test
    void limitsTheMemoryForASlowPeer() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2);
                var three = TestMember.open(3)) {
            pair(one, two);
            pair(one, three);
            two.takes = false;
            Entry entry = Entry.newBuilder().setTerm(1).setIndex(1)
                    .setData(ByteString.copyFrom(new byte[1 << 20])).build();
            Message append = Message.newBuilder().setType(MessageType.MsgApp).setTo(2).setFrom(1)
                    .setTerm(1).setLogTerm(1).addEntries(entry).build();
            for (int i = 0; i < 400 && !one.unreachable.contains(2L); i++) {
                one.links().send(List.of(append));
            }
            assertTrue(one.unreachable.contains(2L), "what is too much is told");
            one.send(MessageType.MsgApp, three, 1);
            assertEquals(1, three.hear().getIndex());
            two.hear();
            int read = two.heard.size();
            assertTrue(read < 64, read + " MiB were read ahead");
            two.takeAll();
            await("the rest", () -> two.heard.size() > read);
        }
    }

    @Test
    void reconnectsToARestartedPeer() throws IOException {
        try (var one = TestMember.open(1)) {
            URI url;
            try (var two = TestMember.open(2)) {
                pair(one, two);
                url = two.url();
            }
            await("lost", () -> one.links().activeSinceNs(2) == NettyPeerLinks.NEVER);
            assertEquals(0, one.links().active());
            try (var again = new TestMember(2, TestMember.CLUSTER, url.toString())) {
                again.connect(one);
                await("back", () -> one.links().activeSinceNs(2) != NettyPeerLinks.NEVER);
                one.send(MessageType.MsgHeartbeat, again, 9);
                assertEquals(9, again.hear().getIndex());
            }
        }
    }

    /// A message that was posted before the streams were opened may time out long afterwards.
    @Test
    void aLateFailureDoesNotMarkAConnectedPeerUnreachable() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            pair(one, two);
            one.links().member(2).status().deactivate("pipeline", "timed out");
            assertTrue(one.links().reaches(2), "it has asked for messages");
            await("heard again", () -> one.links().activeSinceNs(2) != NettyPeerLinks.NEVER);
        }
    }

    @Test
    void reachesAPeerThroughTheStreamsThatItOpened() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2); var dead = reservePort()) {
            int port = dead.getLocalPort();
            one.links().connect(2, List.of(URI.create("http://127.0.0.1:" + port)));
            two.connect(one);
            await("both streams", () -> one.links().member(2).streaming());
            one.links().member(2).status().deactivate("streamMsg", "refused");
            assertTrue(one.links().reaches(2));
            one.send(MessageType.MsgProp, two, 5);
            assertEquals(5, two.hear().getIndex());
        }
    }

    @Test
    void learnsThatItWasRemoved() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            pair(one, two);
            two.removed.add(1L);
            two.links().disconnect(1);
            await("410", () -> one.expelled);
        }
    }

    @Test
    void removedMembersAndUnknownSendersLeaveNoMetrics() throws IOException {
        try (var one = TestMember.open(1); var dead = reservePort()) {
            var urls = List.of(URI.create("http://127.0.0.1:" + dead.getLocalPort()));
            var before = one.metrics.series();
            one.links().introduce(2, urls);
            assertEquals(before, one.metrics.series());

            one.links().connect(2, urls);
            var snapshots = one.links().member(2).context().counts().snapshots();
            snapshots.received();
            assertEquals(before.size() + 12, one.metrics.series().size());
            one.links().disconnect(2);
            snapshots.sent(); // a snapshot that begins during the removal
            assertEquals(before, one.metrics.series());
        }
    }

    @Test
    void rejectsMembersOfAnotherCluster() throws IOException {
        try (var one = TestMember.open(1);
                var two = new TestMember(2, 42, "http://127.0.0.1:0")) {
            one.connect(two);
            two.connect(one);
            one.send(MessageType.MsgHeartbeat, two, 1);
            await("unreachable", () -> one.unreachable.contains(2L));
            assertTrue(two.heard.isEmpty());
            assertFalse(one.expelled);
            assertEquals(0, one.links().active());
        }
    }

    @Test
    void connectsOverIpv6() throws IOException {
        HostFeature.IPV6.ifMissing(Assumptions::abort);
        try (var one = new TestMember(1, TestMember.CLUSTER, "http://[::1]:0");
                var two = new TestMember(2, TestMember.CLUSTER, "http://[::1]:0")) {
            pair(one, two);
            one.send(MessageType.MsgHeartbeat, two, 3);
            assertEquals(3, two.hear().getIndex());
        }
    }

    @Test
    void measuresTheRoundTrip() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            pair(one, two);
            await("a probe", () -> one.links().roundTripSeconds(2).isPresent());
            assertTrue(one.links().roundTripSeconds(2).getAsDouble() < 5);
        }
    }

    /// Data from other members is validated: garbage ends the stream and is counted.
    @Test
    void closesStreamsWithInvalidData() throws IOException {
        try (var one = TestMember.open(1);
                var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            one.links().connect(2,
                    List.of(URI.create("http://127.0.0.1:" + server.getLocalPort())));
            Map<String, String> from = Map.of("From", "2");
            try (var socket = server.accept()) {
                socket.getOutputStream().write(("HTTP/1.1 200 OK\r\nX-Server-Version: 3.7.1\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n9\r\n\u0002\u007f\u007f\u007f\u007f"
                        + "\u007f\u007f\u007f\u007f\r\n").getBytes());
                await("counted", () -> one.metrics.count(
                        "etcd_network_peer_received_failures_total", from) > 0);
            }
        }
    }

    @Test
    void acceptsAnInvalidVersionHeader() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            String head = "GET /raft/stream/message/2 HTTP/1.1\r\nHost: x\r\n"
                    + "X-Etcd-Cluster-Id: b1ebf03127284217\r\nX-Server-Version: kvd-1\r\n"
                    + "X-Min-Cluster-Version: 3.0.0\r\nConnection: close\r\n\r\n";
            try (var client = RawClient.to(one.url())) {
                assertTrue(client.say(head).hearAll().contains("412"));
            }
            pair(one, two);
        }
    }

    @Test
    void ignoresInvalidUrls() throws IOException {
        try (var one = TestMember.open(1); var client = RawClient.to(one.url())) {
            String answer = client.say("GET /raft/stream/message/2 HTTP/1.1\r\nHost: x\r\n"
                    + "X-Etcd-Cluster-Id: b1ebf03127284217\r\nX-Server-Version: 3.7.1\r\n"
                    + "X-Min-Cluster-Version: 3.0.0\r\nX-PeerURLs: http://[\r\n"
                    + "Connection: close\r\n\r\n").hearAll();
            assertTrue(answer.contains("404"), answer);
        }
    }

    @Test
    void reportsWhyASnapshotFailed() throws Exception {
        try (var one = TestMember.open(1);
                var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            one.links().connect(2,
                    List.of(URI.create("http://127.0.0.1:" + server.getLocalPort())));
            var reason = new CompletableFuture<String>();
            one.links().sendSnapshot(new EndlessSnapshot(reason));
            while (!reason.isDone()) {
                try (var socket = server.accept()) {
                    // The server closes the connection while data is unread, which resets it.
                    socket.getInputStream().read();
                }
            }
            assertNotEquals("broken off", reason.get());
        }
    }

    @Test
    void receivesFourSnapshotsAtATime() throws Exception {
        byte[] header = Message.newBuilder().setType(MessageType.MsgSnap).setTo(1).setFrom(2)
                .build().toByteArray();
        byte[] begun = ByteBuffer.allocate(Long.BYTES + header.length)
                .putLong(header.length).put(header).array();
        try (var one = TestMember.open(1); var second = RawClient.to(one.url());
                var third = RawClient.to(one.url()); var fourth = RawClient.to(one.url())) {
            try (var first = RawClient.to(one.url())) {
                for (RawClient sender : List.of(first, second, third, fourth)) {
                    sender.say(snapshotRequest(1000)).say(begun);
                    one.hear();
                }
                assertEquals(503, answerToAnEmptySnapshot(one));
            }
            await("a free place", () -> answerToAnEmptySnapshot(one) == 400);
        }
    }

    private static String snapshotRequest(int bytes) {
        return "POST /raft/snapshot HTTP/1.1\r\nHost: x\r\n"
                + "X-Etcd-Cluster-Id: b1ebf03127284217\r\nX-Server-Version: 3.7.1\r\n"
                + "X-Min-Cluster-Version: 3.0.0\r\nContent-Length: " + bytes + "\r\n\r\n";
    }

    private static int answerToAnEmptySnapshot(TestMember member) {
        try (var client = RawClient.to(member.url())) {
            return Integer.parseInt(client.say(snapshotRequest(0)).hearAll().split(" ")[1]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A snapshot for member 2 whose database consists of zeros and has no end.
    private record EndlessSnapshot(CompletableFuture<String> reason) implements SnapshotSource {

        @Override
        public Message header() {
            return Message.newBuilder().setType(MessageType.MsgSnap).setTo(2).setFrom(1).build();
        }

        @Override
        public long open() {
            return Long.MAX_VALUE / 2;
        }

        @Override
        public int read(byte[] target) {
            return target.length;
        }

        @Override
        public boolean isClosed(RuntimeException failure) {
            return false;
        }

        @Override
        public void end(boolean arrived, String why) {
            reason.complete(why);
        }
    }
}
