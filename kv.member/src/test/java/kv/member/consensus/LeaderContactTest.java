package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import kv.member.consensus.LeaderContact.LastHeard;
import kv.raft.model.EntryId;
import kv.raft.model.Message;
import kv.raft.model.SoftState.RoleKind;
import org.junit.jupiter.api.Test;

class LeaderContactTest {

    private static final long SILENCE_NS = 10;

    private final LeaderContact contact = new LeaderContact(10);

    private LastHeard hear(long now, long term, long leaderCommit) {
        contact.onMessage(
                new Message.Append(1, 2, term, new EntryId(0, 0), List.of(), leaderCommit));
        contact.tick(now, SILENCE_NS, new RaftView(term, 2, RoleKind.FOLLOWER), 3);
        return contact.latest();
    }

    @Test
    void aSilenceOrANewTermBeginsANewPeriod() {
        assertEquals(new LastHeard(1, 3, 1), hear(1, 1, 0));
        assertEquals(new LastHeard(2, 9, 1), hear(2, 1, 9));
        contact.tick(15, SILENCE_NS, new RaftView(1, 2, RoleKind.FOLLOWER), 3);
        assertEquals(new LastHeard(2, 9, 1), contact.latest());
        assertEquals(new LastHeard(16, 9, 2), hear(16, 1, 9));
        assertEquals(new LastHeard(17, 9, 3), hear(17, 2, 9));
    }

    @Test
    void onlyARecordedContactLapses() {
        assertFalse(contact.hasLapsed(100, SILENCE_NS));
        hear(100, 1, 0);
        assertFalse(contact.hasLapsed(110, SILENCE_NS));
        assertTrue(contact.hasLapsed(111, SILENCE_NS));
    }

    @Test
    void aMemberThatKnowsNoLeaderHasNoContact() {
        contact.onMessage(new Message.Append(1, 2, 1, EntryId.ZERO, List.of(), 5));
        contact.tick(1, SILENCE_NS, new RaftView(2, 0, RoleKind.FOLLOWER), 3);

        assertEquals(new LastHeard(0, 0, 0), contact.latest());
        assertEquals(Optional.empty(), contact.recentlyFollowed());
    }
}
