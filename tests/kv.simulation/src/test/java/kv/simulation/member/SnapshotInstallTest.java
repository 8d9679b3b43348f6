package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.raftpb.ConfState;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.api.pb.raftpb.Snapshot;
import kv.api.pb.raftpb.SnapshotMetadata;
import kv.member.service.auth.token.Tokens;
import kv.raft.Status;
import kv.simulation.disk.PowerLoss;
import kv.simulation.member.SnapshotReceiver.Outcome;
import kv.store.schema.V2Document;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.SnapshotSink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// A member receives a snapshot and loses power meanwhile. This is repeated with a power failure at
/// each change that the member makes to its disk.
@ParameterizedClass
@ValueSource(booleans = {true, false})
class SnapshotInstallTest {

    private static final int MAX_CHANGES = 400;
    private static final int SEEDS = 10;

    @Parameter
    boolean rows;

    @Test
    void aPowerFailureLeavesTheOldOrTheNewState() throws Exception {
        assertTrue(atEveryChange(receiver -> { }) > 8);
    }

    /// The log contains entries after the snapshot's index that were never committed. They must not
    /// reappear.
    @Test
    void conflictingLogEntriesAreRemovedWithTheOldState() throws Exception {
        assertTrue(atEveryChange(SnapshotReceiver::followUntilTerm1Ends) > 8);
    }

    private interface Before {

        void of(SnapshotReceiver receiver) throws Exception;
    }

    /// Runs the test once for each change of the disk.
    ///
    /// @return the number of power failures
    private int atEveryChange(Before before) throws Exception {
        int lost = 0;
        for (int change = 0; change < MAX_CHANGES; change++) {
            SnapshotReceiver receiver = new SnapshotReceiver(change, rows);
            receiver.start();
            before.of(receiver);
            long old = receiver.revision();
            receiver.crashAfter(change);
            Outcome outcome = take(receiver);
            if (outcome == Outcome.TAKEN) {
                return lost;
            }
            lost++;
            receiver.restart();
            String context = "power lost at change " + change + ", " + outcome;
            boolean fresh = receiver.revision() == SnapshotReceiver.REVISION;
            assertTrue(fresh || receiver.revision() <= old, context);
            assertTrue(fresh || outcome != Outcome.ACKNOWLEDGED, context);
            Status log = receiver.status();
            assertEquals(fresh, log.indexes().last() == SnapshotReceiver.INDEX, context);
            if (!fresh) {
                assertEquals(Outcome.TAKEN, take(receiver), context);
            }
            requireTaken(receiver, context);
        }
        throw new AssertionError("the snapshot was never installed");
    }

    private static Outcome take(SnapshotReceiver receiver) throws Exception {
        try {
            return receiver.take(receiver.database());
        } catch (PowerLoss lost) {
            return receiver.acknowledged() ? Outcome.ACKNOWLEDGED : Outcome.BROKEN_OFF;
        }
    }

    private static void requireTaken(SnapshotReceiver receiver, String context) throws Exception {
        assertEquals(SnapshotReceiver.REVISION, receiver.revision(), context);
        assertEquals(SnapshotReceiver.INDEX, receiver.status().indexes().last(), context);
        assertEquals(List.of(SnapshotReceiver.SELF, SnapshotReceiver.LEADER),
                receiver.member().state().cluster().membership().voters(), context);
        assertEquals(ByteString.copyFromUtf8("v2"), receiver.value("k2"), context);
        receiver.restart();
        assertEquals(SnapshotReceiver.REVISION, receiver.revision(), context);
    }

    @Test
    void aDamagedSnapshotIsRejectedAndTheNextAccepted() throws Exception {
        SnapshotReceiver receiver = new SnapshotReceiver(1, rows);
        receiver.start();
        byte[] damaged = receiver.database();
        damaged[damaged.length / 2] ^= 1;
        damaged[damaged.length / 2 + 16] ^= 1;
        byte[] cut = java.util.Arrays.copyOf(damaged, damaged.length - 1);
        for (byte[] useless : List.of(cut, new byte[0], new byte[100_000])) {
            assertThrows(IOException.class, () -> receiver.take(useless));
            assertEquals(1, receiver.engineDirectories());
        }
        assertEquals(Outcome.TAKEN, receiver.take(receiver.database()));
        requireTaken(receiver, "after damaged snapshots");
    }

    @Test
    void aSecondConcurrentSnapshotIsRejected() throws Exception {
        SnapshotReceiver receiver = new SnapshotReceiver(1, rows);
        receiver.start();
        SnapshotSink first = receiver.begin();
        assertThrows(IOException.class, receiver::begin);
        first.write(ByteBuffer.wrap(new byte[10]));
        assertEquals(1, receiver.snapshotFiles(), "an engine without it counts as complete");
        first.abandon("the sender is gone");
        assertEquals(0, receiver.snapshotFiles());
        assertEquals(1, receiver.engineDirectories());
        assertEquals(Outcome.TAKEN, receiver.take(receiver.database()));
    }

    /// A leader that does not know the member's newer state may send an old snapshot.
    @Test
    void anOldSnapshotIsAcknowledgedWithoutInstallingIt() throws Exception {
        SnapshotReceiver receiver = new SnapshotReceiver(1, rows);
        receiver.start();
        receiver.take(receiver.database());
        receiver.forgetSentMessages();
        assertEquals(Outcome.TAKEN, receiver.take(new byte[9]));
    }

    /// The member list lacks the receiver, so each snapshot is refused before its first row.
    @Test
    void refusedMessagesStopALearnerButNoVoter() throws IOException {
        SnapshotReceiver receiver = new SnapshotReceiver(1, rows);
        receiver.start();
        PeerEvents peers = receiver.member().loops().peers();
        ConfState.Builder voter = ConfState.newBuilder().addVoters(SnapshotReceiver.SELF);
        ConfState.Builder learner = ConfState.newBuilder().addLearners(SnapshotReceiver.SELF);

        for (ConfState.Builder role : List.of(voter, voter, voter, learner, learner, learner)) {
            assertTrue(refusal(peers, role).contains("is in Raft's configuration"));
        }

        assertEquals("this learner is stopping", refusal(peers, learner));
    }

    private static String refusal(PeerEvents peers, ConfState.Builder role) {
        Message header = Message.newBuilder().setType(MessageType.MsgSnap).setTerm(2)
                .setTo(SnapshotReceiver.SELF).setFrom(SnapshotReceiver.LEADER)
                .setSnapshot(Snapshot.newBuilder()
                        .setData(ByteString.copyFrom(V2Document.of(List.of(), Set.of(), "", 8)))
                        .setMetadata(SnapshotMetadata.newBuilder().setIndex(8).setTerm(2)
                                .setConfState(role.clone().addVoters(SnapshotReceiver.LEADER))))
                .build();
        return assertThrows(IOException.class, () -> peers.snapshot(header)).getMessage();
    }

    /// In the snapshot authentication is off.
    @Test
    void tokensEndAsIfTheSkippedEntriesHadBeenApplied() throws Exception {
        SnapshotReceiver receiver = new SnapshotReceiver(1, rows);
        receiver.start();
        Tokens tokens = receiver.member().state().tokens();
        var users = Tokens.Accounts.of(receiver.member().state().store().view().users());
        tokens.issue("token", 2, "ann");
        assertTrue(tokens.find("token.1", users).isPresent());
        receiver.take(receiver.database());
        assertTrue(tokens.find("token.1", users).isEmpty());
    }

    @Test
    void readsOfTheOldStateCanFinish() throws Exception {
        SnapshotReceiver receiver = new SnapshotReceiver(1, rows);
        receiver.start();
        receiver.followUntilTerm1Ends();
        var view = receiver.member().state().store().view();
        receiver.take(receiver.database());
        assertEquals(SnapshotReceiver.REVISION, view.range(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k2")).build()).revision());
        assertEquals(Optional.empty(), view.rangeInline(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k2")).build()));
        assertFalse(receiver.engineDirectories() < 2);
        receiver.rest();
        assertEquals(1, receiver.engineDirectories());
    }

    /// After the engine was replaced and before the new state is published, a hash or a backup may
    /// still request the old state.
    @Test
    void snapshotsRequestedDuringAnInstallAreServed() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            SnapshotReceiver receiver = new SnapshotReceiver(seed, rows);
            receiver.start();
            receiver.followUntilTerm1Ends();
            AtomicInteger ordered = new AtomicInteger();
            AtomicInteger served = new AtomicInteger();
            var member = receiver.member();
            receiver.meanwhile(() -> member.loops().apply().run(() -> {
                ordered.incrementAndGet();
                member.state().store().orderSnapshot(snapshot -> {
                    served.incrementAndGet();
                    snapshot.close();
                });
            }));
            receiver.take(receiver.database());
            receiver.rest();
            assertTrue(ordered.get() > 0);
            assertEquals(ordered.get(), served.get(), "seed " + seed);
            assertEquals(1, receiver.engineDirectories(), "seed " + seed);
        }
    }
}
