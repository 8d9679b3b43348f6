package kv.transport.peer.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import kv.testing.Polling;
import kv.transport.peer.ConnectionFault;
import kv.transport.peer.client.PeerRequest;
import org.junit.jupiter.api.Test;

class NewConnectionCheckTest {

    private static void probe(TestMember from, TestMember to) {
        RemotePeer peer = from.links().member(to.id);
        peer.context().home().submit(() -> peer.trial()
                .onProbe(PeerRequest.get(to.url(), "/raft/probing", 2_000))).syncUninterruptibly();
    }

    @Test
    void bothMembersReportThatOnlyOlderConnectionsWork() throws IOException {
        try (TestMember one = TestMember.open(1); TestMember two = TestMember.open(2)) {
            TestMember.pair(one, two);
            Polling.await("a probe", () -> one.links().roundTripSeconds(2).isPresent());
            assertEquals(List.of(), one.links().connectionFaults());

            two.stopAccepting();
            Polling.await("the report has arrived", () -> {
                probe(one, two);
                return !two.links().connectionFaults().isEmpty();
            });
            ConnectionFault own = one.links().connectionFaults().getFirst();
            assertTrue(own.outgoing() && own.reason().contains("refused"), own::toString);
            assertEquals(List.of(new ConnectionFault(1, false, own.reason())),
                    two.links().connectionFaults());
            one.links().member(2).status().deactivate("snapshot", "it needs a new connection");
            probe(one, two);
            assertEquals(List.of(own), one.links().connectionFaults());

            Polling.await("a report that is not repeated ends", () -> {
                probe(two, one);
                return two.links().connectionFaults().isEmpty();
            });
            assertFalse(one.links().connectionFaults().isEmpty());
        }
    }
}
