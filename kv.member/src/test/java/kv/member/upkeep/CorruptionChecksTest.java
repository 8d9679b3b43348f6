package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kv.member.config.RefusedStart;
import kv.store.engine.KvHash;
import org.junit.jupiter.api.Test;

/// Tests the result of each comparison for members that agree, differ, are behind or do not
/// respond.
class CorruptionChecksTest {

    private static final long LEADER = 1;

    private static MemberHash held(int hash, long revision, long compacted) {
        return new MemberHash(new KvHash(hash, revision, compacted), revision);
    }

    private static PeerHash peer(long id, MemberHash held) {
        return new PeerHash(id, List.of("http://peer"), Optional.of(held), "");
    }

    private static PeerHash silent(long id, String refusal) {
        return new PeerHash(id, List.of("http://peer"), Optional.empty(), refusal);
    }

    private static List<PeerHash> peers(PeerHash... peers) {
        return Arrays.asList(peers);
    }

    private static void initial(PeerHash... peers) {
        InitialCheck.compare(LEADER, held(7, 10, 3), peers(peers));
    }

    @Test
    void memberThatDiffersDoesNotStart() {
        RefusedStart refusal = assertThrows(RefusedStart.class,
                () -> initial(peer(2, held(7, 10, 3)), peer(3, held(8, 10, 3))));
        assertEquals("1 found data inconsistency with peers", refusal.reason());
    }

    @Test
    void startIgnoresMembersThatCannotBeCompared() {
        initial(peer(2, held(8, 10, 4)), silent(3, "mvcc: required revision is a future revision"),
                silent(4, "connection refused"));
    }

    private static OptionalLong periodic(MemberHash before, MemberHash after, PeerHash... peers) {
        return PeriodicCheck.firstInconsistent(LEADER, before, after, peers(peers));
    }

    @Test
    void equalMembersAreNotReported() {
        assertEquals(OptionalLong.empty(), periodic(held(7, 10, 3), held(9, 12, 3),
                peer(2, held(7, 10, 3)), silent(3, "down")));
    }

    @Test
    void theFirstDifferentMemberIsReported() {
        assertEquals(OptionalLong.of(3), periodic(held(7, 10, 3), held(7, 10, 3),
                peer(2, held(7, 10, 3)), peer(3, held(8, 10, 3)), peer(4, held(8, 10, 3))));
    }

    @Test
    void aLeaderThatDiffersFromItselfIsReported() {
        assertEquals(OptionalLong.of(LEADER), periodic(held(7, 10, 3), held(6, 10, 3),
                peer(2, held(8, 10, 3))));
        assertEquals(OptionalLong.empty(), periodic(held(7, 10, 3), held(6, 10, 5)));
    }

    @Test
    void aMemberAheadOfItsLeaderIsReported() {
        MemberHash leader = held(7, 10, 3);
        assertEquals(OptionalLong.of(2), periodic(leader, leader,
                peer(2, new MemberHash(new KvHash(7, 10, 3), 11))));
        assertEquals(OptionalLong.of(2), periodic(leader, leader, peer(2, held(7, 10, 4))));
        assertEquals(OptionalLong.empty(), periodic(leader, held(9, 12, 4),
                peer(2, new MemberHash(new KvHash(8, 10, 4), 12))));
    }

    @Test
    void aHashWithoutKeysProvesNothing() {
        var empty = new MemberHash(new KvHash(7, 10, 10), 10, false);
        InitialCheck.compare(LEADER, empty, peers(peer(2, held(8, 10, 10))));
        assertEquals(OptionalLong.empty(),
                periodic(empty, held(6, 10, 10), peer(2, held(8, 10, 10))));
    }

    private static CompactionCheck.Finding compactions(PeerHash... peers) {
        return CompactionCheck.compare(LEADER, new KvHash(7, 10, 3), peers(peers));
    }

    @Test
    void aCompactionIsCheckedWhenAllHashesAreEqual() {
        assertEquals(new CompactionCheck.Same(),
                compactions(peer(2, held(7, 10, 3)), peer(3, held(7, 10, 3))));
        assertEquals(new CompactionCheck.Open(),
                compactions(peer(2, held(7, 10, 3)), silent(3, "down")));
        assertEquals(new CompactionCheck.Open(),
                compactions(peer(2, held(7, 10, 3)), peer(3, held(8, 10, 5))));
    }

    @Test
    void aMinorityIsReported() {
        assertEquals(new CompactionCheck.Different(List.of(3L)),
                compactions(peer(2, held(7, 10, 3)), peer(3, held(8, 10, 3))));
        assertEquals(new CompactionCheck.Different(List.of(LEADER)),
                compactions(peer(2, held(8, 10, 3)), peer(3, held(8, 10, 3))));
    }

    @Test
    void noMemberIsReportedWithoutAMajority() {
        assertEquals(new CompactionCheck.Different(List.of(0L)),
                compactions(peer(2, held(8, 10, 3)), peer(3, held(9, 10, 3))));
        assertEquals(new CompactionCheck.Different(List.of(0L)),
                compactions(peer(2, held(8, 10, 3)), silent(3, "down")));
        assertEquals(new CompactionCheck.Different(List.of(0L)),
                compactions(peer(2, held(7, 10, 3)), peer(3, held(8, 10, 3)),
                        silent(4, "down"), silent(5, "down")));
    }
}
