package kv.raft.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.raft.model.ConfChange.Transition;
import kv.raft.model.RaftConfig.Election;
import kv.raft.model.RaftConfig.Limits;
import kv.raft.model.Ready.HardStateChange;
import kv.raft.model.Ready.Persist;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ValuesTest {

    @Test
    void aContextHoldsAllBitsOfItsNumberWithTheHighestFirst() {
        byte[] bytes = {-1, 2, 3, 4, 5, 6, 7, 8};
        assertArrayEquals(bytes, Context.ofLong(0xff02030405060708L).toByteArray());
        assertEquals(0xff02030405060708L, Context.of(bytes).toLong());
        assertThrows(IllegalStateException.class, Context.of(new byte[7])::toLong);
    }

    @Test
    void contextsAndSetsOfIdsAreComparedByContent() {
        assertComparedByContent(Context.ofLong(1), Context.ofLong(1), Context.ofLong(2));
        assertComparedByContent(NodeIds.of(1, 2), NodeIds.of(2, 1), NodeIds.of(1, 3));
    }

    @Test
    void votersOfBothHalvesAndLearnersAreMembers() {
        ConfState joint = new ConfState(
                NodeIds.of(1), NodeIds.of(2), NodeIds.of(3), NodeIds.of(), false);
        assertTrue(joint.contains(1) && joint.contains(2) && joint.contains(3));
        assertFalse(joint.contains(4));
    }

    @Test
    void anEmptyChangeThatAsksForAJointMembershipDoesNotLeaveOne() {
        assertFalse(new ConfChange(Transition.JOINT_EXPLICIT, List.of()).leavesJoint());
    }

    @Test
    void aSnapshotAloneIsWrittenAndSynced() {
        Persist persist = new Persist(1, HardStateChange.NONE, HardState.EMPTY,
                new SnapshotMeta(3, 1, ConfState.EMPTY), List.of(), List.of());
        assertFalse(persist.isEmpty());
        assertTrue(persist.mustSync());
    }

    @Test
    void zeroIsNoMemberBecauseItStandsForNoVoteAndNoLeader() {
        assertRefused(() -> NodeIds.of(0));
        assertRefused(() -> RaftConfig.of(0, bound -> 0));
    }

    @Test
    void aChangeOfMembershipCannotBeProposedUncheckedOrAsACommand() {
        assertRefused(() -> new Proposal(EntryKind.CONF_CHANGE, Payload.EMPTY, null));
        assertRefused(() -> new Proposal(EntryKind.NORMAL, Payload.EMPTY, ConfChange.leaveJoint()));
    }

    @Test
    void heartbeatsMustBeMoreFrequentThanTimeouts() {
        assertDoesNotThrow(() -> new Election(2, 1, true, true));
        assertRefused(() -> new Election(2, 2, true, true));
        assertRefused(() -> new Election(2, 0, true, true));
    }

    @Test
    void everyLimitMustBePositive() {
        assertDoesNotThrow(() -> new Limits(1, 1, 1, 1, 1));
        assertRefused(() -> new Limits(0, 1, 1, 1, 1));
        assertRefused(() -> new Limits(1, 0, 1, 1, 1));
        assertRefused(() -> new Limits(1, 1, 0, 1, 1));
        assertRefused(() -> new Limits(1, 1, 1, 0, 1));
        assertRefused(() -> new Limits(1, 1, 1, 1, 0));
    }

    private static void assertComparedByContent(Object value, Object same, Object other) {
        assertEquals(value, same);
        assertEquals(value.hashCode(), same.hashCode());
        assertNotEquals(value, other);
        assertNotEquals(value.hashCode(), other.hashCode());
        assertNotEquals(value, "another type");
    }

    private static void assertRefused(Executable creation) {
        assertThrows(IllegalArgumentException.class, creation);
    }
}
