package kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.raft.model.ConfChange;
import kv.raft.model.Context;
import kv.raft.model.EntryKind;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.Propose;
import kv.raft.model.Message.ReadIndexResponse;
import kv.raft.model.Proposal;
import kv.raft.testing.Change;
import kv.raft.testing.Text;
import org.junit.jupiter.api.Test;

/// What a node reports about itself, and messages that the members of a scenario cannot send.
class RaftNodeTest {

    private final Puppet member = new Puppet(1, 2, 3);
    private final RaftNode node = member.node();

    @Test
    void onlyALeaderHasALeadingTerm() {
        member.elect();
        assertEquals(1, node.leadingTerm());
        assertTrue(node.status().isLeader());

        member.step(new Heartbeat(1, 2, 5, 0, Context.EMPTY));
        assertEquals(0, node.leadingTerm());
        assertFalse(node.status().isLeader());
        assertEquals(2, node.leader());
        assertEquals(5, node.term());
    }

    @Test
    void aMessageForAnotherMemberIsIgnored() {
        member.step(new Heartbeat(3, 2, 5, 0, Context.EMPTY));
        assertFalse(node.hasReady());
    }

    @Test
    void aReadIndexWithAForeignContextIsIgnored() {
        member.step(new Heartbeat(1, 2, 1, 0, Context.EMPTY));
        member.step(new ReadIndexResponse(1, 2, 1, 7, Context.of(new byte[] {1, 2, 3})));
        member.take();
        assertEquals(List.of(), member.reads());
    }

    @Test
    void aForwardedBatchMayContainOneChangeOfMembershipButNotTwo() {
        member.elect();
        member.take();
        member.step(new Propose(1, 2, List.of(addVoter(4), addVoter(5))));
        assertEquals(1, node.status().indexes().last());

        member.step(new Propose(1, 2, List.of(Proposal.normal(new Text("a")), addVoter(4))));
        assertEquals(3, node.status().indexes().last());
    }

    @Test
    void anEmptyWriteHasTheSequenceOfThePreviousOne() {
        node.campaign();
        long sequence = node.ready().persist().sequence();
        assertEquals(sequence, node.ready().persist().sequence());
    }

    private static Proposal addVoter(long id) {
        ConfChange change = ConfChange.single(ConfChange.Kind.ADD_VOTER, id);
        return Proposal.confChange(EntryKind.CONF_CHANGE, new Change(change), change);
    }
}
