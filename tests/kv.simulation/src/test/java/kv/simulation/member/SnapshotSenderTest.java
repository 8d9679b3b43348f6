package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import kv.member.Member;
import kv.member.MemberState;
import kv.member.consensus.RaftEvent;
import kv.member.storage.snapshot.SnapshotGate;
import kv.member.storage.snapshot.SnapshotSender;
import kv.raft.model.ConfState;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.SnapshotMeta;
import kv.simulation.backup.MapTarget;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.SnapshotSource;
import org.junit.jupiter.api.Test;

/// A member sends snapshots of 4 MB, and the test decides whether they arrive.
class SnapshotSenderTest {

    private final ManualClock clock = new ManualClock();
    private final List<RaftEvent> reports = new ArrayList<>();
    private BackedUpMember leader;
    private SnapshotSender sender;
    private boolean arrives;
    private int transferCount;

    private static final class OpenGate implements SnapshotGate {

        @Override
        public Optional<String> refusal() {
            return Optional.empty();
        }

        @Override
        public CompletableFuture<Boolean> admits(long memberId) {
            return CompletableFuture.completedFuture(true);
        }
    }

    private PeerLinks links() {
        return (PeerLinks) Proxy.newProxyInstance(PeerLinks.class.getClassLoader(),
                new Class<?>[] {PeerLinks.class}, (_, _, arguments) -> {
                    var snapshot = (SnapshotSource) arguments[0];
                    transferCount++;
                    snapshot.open();
                    snapshot.end(arrives, "no space");
                    return null;
                });
    }

    private int transfersForRequests(int requestCount) {
        MemberState state = leader.world.member().state();
        transferCount = 0;
        for (int i = 0; i < requestCount; i++) {
            reports.clear();
            sender.send(new InstallSnapshot(state.cluster().membership().learners().getFirst(),
                    state.id(), 99, new SnapshotMeta(1, 1, ConfState.EMPTY)));
            leader.await(() -> !reports.isEmpty());
        }
        return transferCount;
    }

    @Test
    void failedTransfersPauseOnceTheyHaveWasted64Mebibytes() throws Exception {
        leader = new BackedUpMember(new MapTarget(new TreeMap<>()), Duration.ZERO);
        leader.addLearner("http://127.0.0.1:1");
        leader.put(4, 1_000_000);
        Member member = leader.world.member();
        sender = new SnapshotSender(new SnapshotSender.State(member.loops().apply(),
                member.state().store(), member.state().cluster()::membership), links(),
                reports::add, new OpenGate(), clock);
        assertEquals(18, transfersForRequests(30));

        clock.delay(1_000);
        arrives = true;
        assertEquals(1, transfersForRequests(1));
        arrives = false;
        assertEquals(18, transfersForRequests(30));
    }
}
