package kv.transport.peer.link;

import static kv.testing.Polling.await;
import static kv.transport.peer.link.TestMember.pair;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.transport.TestPort;
import kv.transport.peer.TermProposalResult;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.codec.StreamKind;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsSettings;
import org.junit.jupiter.api.Test;

/// Tests when the peer links report that a peer has exited, and to which peers they send proposals
/// with a term.
class FailoverLinksTest {

    @Test
    void reportsAPeerThatHasClosedItsStreamsAndItsPort() throws IOException {
        try (var one = TestMember.open(1)) {
            try (var two = TestMember.open(2)) {
                pair(one, two);
                assertEquals(Set.of(), one.gone);
            }
            await("it is gone", () -> one.gone.contains(2L));
        }
    }

    /// As if a proxy before the peer were down. The second URL counts the attempts.
    @Test
    void doesNotReportAPeerThatRefusesWhileItsOwnStreamsAreOpen() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2);
                var closed = TestMember.open(3); var counting = listen()) {
            closed.stopAccepting();
            one.links().connect(2, List.of(url(counting)));
            two.connect(one);
            await("its streams", () -> one.links().member(2).streaming());

            one.links().connect(2, List.of(closed.url(), url(counting)));
            dropConnections(counting);

            assertEquals(Set.of(), one.gone);
        }
    }

    /// All members may use the same HTTP proxy, and would depose their leader when the proxy
    /// restarts. The second URL is dialed directly, and counts the attempts.
    @Test
    void doesNotReportAPeerBecauseTheHttpProxyRefuses() throws IOException {
        TlsContext tls = TlsContext.forClient(TlsSettings.STANDARD);
        try (var proxy = TestMember.open(3); var counting = listen();
                var one = new TestMember(1, TestMember.CLUSTER, "http://127.0.0.1:0",
                        new Dialer(TestPort.LOOPS, 2_000, () -> tls).through(proxy.url()))) {
            proxy.stopAccepting();

            one.links().connect(2, List.of(
                    URI.create("https://127.0.0.1:" + counting.getLocalPort()), url(counting)));
            dropConnections(counting);

            assertEquals(Set.of(), one.gone);
        }
    }

    /// As if the peer refused this member's certificate.
    @Test
    void doesNotReportAPeerThatAcceptsConnectionsAndClosesThem() throws IOException {
        try (var one = TestMember.open(1); var port = listen()) {
            one.links().connect(2, List.of(url(port)));
            dropConnections(port);
            assertEquals(Set.of(), one.gone);
        }
    }

    @Test
    void sendsAProposalWithATermOnlyOnAStreamThatDeclaresIt() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            one.connect(two);
            assertFalse(one.links().sendTermProposal(proposal(1, 2)), "it would be posted");
            pair(one, two);

            assertFalse(two.links().sendTermProposal(proposal(2, 1)));
            assertEquals(TermProposalResult.TAKEN, one.links().offerTermProposal(proposal(1, 2)));

            assertEquals(proposal(1, 2), two.hear());
            two.send(MessageType.MsgHeartbeat, one, 0);
            assertEquals(MessageType.MsgHeartbeat, one.hear().getType());
        }
    }

    /// Otherwise the follower would post the write without its term, and could not repeat it.
    @Test
    void aProposalKeepsItsTermIfTheLeaderHasJustExited() throws IOException {
        try (var one = TestMember.open(1)) {
            pairWithAPeerThatExits(one, 2);
            assertEquals(TermProposalResult.STREAM_CLOSED,
                    one.links().offerTermProposal(proposal(1, 2)));

            assertTrue(one.links().sendTermProposal(proposal(1, 2)));
        }
    }

    @Test
    void aLateKeepaliveDoesNotMakeUpForTheStreamOfProposals() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            closeProposalStream(one, two);
            one.links().member(2).status().activate();

            assertFalse(one.links().reaches(2));
        }
    }

    /// The peer may have answered that post just before it exited.
    @Test
    void aLateAnswerToAnEarlierPostDoesNotMakeUpForTheStreamOfProposals() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            two.links().connect(one.id, List.of(two.url()));
            two.takes = false;
            one.connect(two).send(MessageType.MsgHeartbeatResp, two, 0);
            two.hear();
            RemotePeer peer = one.links().member(two.id);
            closeProposalStream(peer);

            two.takeAll();
            await("the answer has arrived", () ->
                    one.metrics.count("etcd_network_peer_sent_bytes_total", Map.of("To", "2")) > 0);
            peer.context().home().submit(() -> { }).syncUninterruptibly();

            assertEquals(TermProposalResult.STREAM_CLOSED,
                    one.links().offerTermProposal(proposal(1, 2)));
        }
    }

    @Test
    void aPeerThatTakesOnlyPostsGetsProposalsWithoutATerm() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            closeProposalStream(one, two);

            await("a post has arrived", () -> {
                one.send(MessageType.MsgHeartbeatResp, two, 0);
                return one.links().reaches(2);
            });

            assertFalse(one.links().sendTermProposal(proposal(1, 2)));
        }
    }

    @Test
    void theEndOfAStreamThatTookNoTermChangesNothing() throws IOException {
        try (var one = TestMember.open(1)) {
            pairWithAPeerThatExits(one, 3);

            assertFalse(one.links().sendTermProposal(proposal(1, 3)));
        }
    }

    private static void pairWithAPeerThatExits(TestMember one, long id) throws IOException {
        try (var other = TestMember.open(id)) {
            pair(one, other);
        }
        await("it is gone", () -> one.gone.contains(id));
    }

    /// Closes the stream that takes proposals to `two`, which still takes posts. It has a wrong
    /// URL of `one`, so it requests no new stream.
    private static void closeProposalStream(TestMember one, TestMember two) {
        two.links().connect(one.id, List.of(two.url()));
        one.connect(two);
        closeProposalStream(one.links().member(two.id));
    }

    private static void closeProposalStream(RemotePeer peer) {
        var stream = new EmbeddedChannel();
        peer.attach(StreamKind.MESSAGE, stream, true);
        stream.close();
    }

    private static Message proposal(long from, long to) {
        return Message.newBuilder().setType(MessageType.MsgProp).setFrom(from).setTo(to).setTerm(7)
                .build();
    }

    private static ServerSocket listen() throws IOException {
        var port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        port.setSoTimeout(10_000);
        return port;
    }

    private static URI url(ServerSocket port) {
        return URI.create("http://127.0.0.1:" + port.getLocalPort());
    }

    private static void dropConnections(ServerSocket port) throws IOException {
        for (int i = 0; i < 8; i++) {
            port.accept().close();
        }
    }
}
