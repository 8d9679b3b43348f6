package kv.member.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.membershippb.Attributes;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.api.spi.storage.Table;
import kv.member.log.Logging;
import kv.member.log.RecentRecords;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfChange.Kind;
import kv.raft.model.EntryKind;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Applies changes of membership, valid and invalid ones.
class ClusterTest {

    private final MvccStore store = MvccStore.open(
            new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(),
            revision -> ResponseHeader.getDefaultInstance());
    private Cluster cluster;
    private long index;

    /// Creates a cluster from the tables that the tests have written.
    private Cluster reopened() {
        store.publish();
        return new Cluster(store.view().tables(), new LearnerLimit(1));
    }

    private static MemberRow member(long id, boolean learner) {
        return new MemberRow(id, List.of("http://h:" + id), learner, "", List.of());
    }

    private void apply(Kind kind, long id, byte[] context) {
        WriteTxn txn = store.begin(++index, 1);
        try {
            cluster.apply(ConfChanges.decode(EntryKind.CONF_CHANGE, ConfChanges.encode(
                    1, new ConfChange.Step(kind, id), context)), txn);
        } finally {
            txn.end();
        }
    }

    private void refused(ErrorCode code, Kind kind, long id, byte[] context) {
        List<MemberRow> before = cluster.membership().members();
        KvException refusal = assertThrows(KvException.class, () -> apply(kind, id, context));
        assertEquals(Optional.of(code), refusal.code());
        assertEquals(before, cluster.membership().members());
    }

    @BeforeEach
    void twoVotersAndALearner() {
        cluster = reopened();
        apply(Kind.ADD_VOTER, 1, member(1, false).encode());
        apply(Kind.ADD_VOTER, 2, member(2, false).encode());
        apply(Kind.ADD_LEARNER, 3, member(3, true).encode());
    }

    @Test
    void aRemovedIdCannotBeUsedAgain() {
        apply(Kind.REMOVE, 2, new byte[0]);
        cluster = reopened();

        refused(ErrorCode.MEMBER_NOT_FOUND, Kind.ADD_VOTER, 2, member(2, false).encode());
        refused(ErrorCode.MEMBER_NOT_FOUND, Kind.ADD_LEARNER, 2, member(2, true).encode());
        refused(ErrorCode.MEMBER_NOT_FOUND, Kind.REMOVE, 2, new byte[0]);
        assertEquals(List.of(1L), cluster.membership().voters());
    }

    /// The rows are those of a snapshot from etcd 3.5, as earlier releases of kvd stored them.
    @Test
    void theConfigurationCorrectsAWrongMemberList() {
        WriteTxn txn = store.begin(++index, 1);
        for (MemberRow wrong : List.of(member(2, true), member(3, false), member(9, false))) {
            txn.putRow(Table.MEMBERS, MemberRow.key(wrong.id()), wrong.encode());
        }
        txn.end();
        cluster = reopened();
        assertEquals(List.of(member(1, false), member(2, false), member(3, true)),
                cluster.membership().members());

        apply(Kind.REMOVE, 1, new byte[0]);
        assertEquals(List.of(2L), reopened().membership().voters());
        assertEquals(List.of(member(2, false), member(3, true)),
                MemberTables.listedMembers(store.view().tables()).members());
    }

    @Test
    void refusesTablesThatLackAVoter() {
        WriteTxn txn = store.begin(++index, 1);
        txn.deleteRow(Table.MEMBERS, MemberRow.key(2));
        txn.end();
        assertThrows(UnlistedMember.class, this::reopened);
    }

    @Test
    void warnsOfEtcdWhenTheLastUrlOfAPluginIsGone() {
        for (long id : List.of(2L, 3L)) {
            apply(Kind.UPDATE, id,
                    new MemberRow(id, List.of("wire://" + id), false, "", List.of()).encode());
        }
        try (RecentRecords log = Logging.keep()) {
            apply(Kind.REMOVE, 3, new byte[0]);
            assertEquals(0, warningsOfEtcd(log));
            apply(Kind.UPDATE, 2, member(2, false).encode());
            assertEquals(1, warningsOfEtcd(log));
            apply(Kind.ADD_VOTER, 4, member(4, false).encode());
            assertEquals(1, warningsOfEtcd(log));
        }
    }

    private static long warningsOfEtcd(RecentRecords log) {
        return log.lines().stream().filter(line -> line.contains("do not start etcd")).count();
    }

    @Test
    void theKindOfAChangeDecidesTheRole() {
        apply(Kind.ADD_VOTER, 4, member(4, true).encode());
        assertEquals(List.of(1L, 2L, 4L), cluster.membership().voters());
    }

    /// Otherwise this member would count a voter that the etcd members do not.
    @Test
    void besideAnOldEtcdALearnerCannotBePromotedAfterAnUpdate() {
        WriteTxn txn = store.begin(++index, 1);
        cluster.applyVersion("3.4.0", txn);
        txn.end();
        apply(Kind.UPDATE, 3, member(3, false).encode());
        cluster = reopened();
        refused(ErrorCode.MEMBER_NOT_LEARNER, Kind.ADD_VOTER, 3, MemberRow.promotion(3));
        assertEquals(List.of(3L), cluster.membership().learners());
    }

    @Test
    void otherwiseALearnerCanBePromotedAfterAnUpdate() {
        apply(Kind.UPDATE, 3, member(3, false).encode());
        apply(Kind.ADD_VOTER, 3, MemberRow.promotion(3));
        assertEquals(List.of(1L, 2L, 3L), cluster.membership().voters());
    }

    @Test
    void rejectsInvalidChanges() {
        refused(ErrorCode.MEMBER_EXISTS, Kind.ADD_VOTER, 2, member(2, false).encode());
        refused(ErrorCode.MEMBER_NOT_FOUND, Kind.REMOVE, 9, new byte[0]);
        refused(ErrorCode.MEMBER_NOT_LEARNER, Kind.ADD_VOTER, 2, MemberRow.promotion(2));
        refused(ErrorCode.PEER_URL_EXISTS, Kind.ADD_VOTER, 4, new MemberRow(
                4, List.of("http://h:1"), false, "", List.of()).encode());
    }

    /// The learner limit of the proposing member applies, so that members with different values of
    /// `--max-learners` get the same result.
    @Test
    void theLearnerLimitOfTheProposingMemberCounts() {
        LearnerLimit three = new LearnerLimit(3);
        apply(Kind.ADD_LEARNER, 4, three.addition(member(4, true)));
        apply(Kind.ADD_LEARNER, 5, three.addition(member(5, true)));
        refused(ErrorCode.TOO_MANY_LEARNERS, Kind.ADD_LEARNER, 6,
                three.addition(member(6, true)));

        assertEquals(List.of(3L, 4L, 5L), reopened().membership().learners());
    }

    /// etcd members check the learner limit only when they apply a change, so such a change may be
    /// in the log.
    @Test
    void refusesALearnerTooManyThatEtcdProposed() {
        refused(ErrorCode.TOO_MANY_LEARNERS, Kind.ADD_LEARNER, 4, member(4, true).encode());
    }

    /// etcd members with a higher limit have accepted the learner. Without it, this member would
    /// compute wrong quorums.
    @Test
    void aRefusedLearnerIsAMemberOnceItIsPromoted() {
        refused(ErrorCode.TOO_MANY_LEARNERS, Kind.ADD_LEARNER, 4, member(4, true).encode());
        cluster = reopened();
        apply(Kind.ADD_VOTER, 4, MemberRow.promotion(4));

        assertEquals(List.of(1L, 2L, 4L), reopened().membership().voters());
        assertEquals(member(4, false), reopened().membership().find(4).orElseThrow());
    }

    /// A refused learner that publishes its name must be a member: it only gets log entries if a
    /// leader has accepted it.
    @Test
    void aRefusedLearnerIsAMemberOnceItPublishesItsName() {
        List<Long> late = new ArrayList<>();
        cluster.onLateLearner(late::add);
        refused(ErrorCode.TOO_MANY_LEARNERS, Kind.ADD_LEARNER, 4, member(4, true).encode());
        assertEquals(List.of(1L, 2L, 3L, 4L),
                cluster.possibleMembers().stream().map(MemberRow::id).toList());

        WriteTxn txn = store.begin(++index, 1);
        cluster.apply(ClusterMemberAttrSetRequest.newBuilder().setMemberID(4)
                .setMemberAttributes(Attributes.newBuilder().setName("n")).build(), txn);
        txn.end();

        assertEquals(List.of(4L), late);
        assertEquals(List.of(3L, 4L), reopened().membership().learners());
        assertEquals("n", reopened().membership().find(4).orElseThrow().name());
        assertEquals(4, reopened().possibleMembers().size());
    }

    /// The next member does not know the refused learner, and refuses to start if it is listed.
    @Test
    void aRefusedLearnerIsNotListedAfterTheNextChange() {
        refused(ErrorCode.TOO_MANY_LEARNERS, Kind.ADD_LEARNER, 4, member(4, true).encode());
        apply(Kind.REMOVE, 3, new byte[0]);
        apply(Kind.ADD_LEARNER, 5, member(5, true).encode());

        assertEquals(List.of(1L, 2L, 5L),
                cluster.possibleMembers().stream().map(MemberRow::id).toList());
        assertEquals(3, reopened().possibleMembers().size());
    }

    @Test
    void aRefusedLearnerCanBeRemoved() {
        refused(ErrorCode.TOO_MANY_LEARNERS, Kind.ADD_LEARNER, 4, member(4, true).encode());
        apply(Kind.REMOVE, 4, new byte[0]);

        assertEquals(List.of(4L), reopened().membership().removed());
        refused(ErrorCode.MEMBER_NOT_FOUND, Kind.ADD_VOTER, 4, MemberRow.promotion(4));
    }

    @Test
    void aPromotedLearnerVotesAndKeepsItsUrls() {
        apply(Kind.ADD_VOTER, 3, MemberRow.promotion(3));

        assertEquals(List.of(1L, 2L, 3L), reopened().membership().voters());
        assertEquals(List.of("http://h:3"),
                reopened().membership().find(3).orElseThrow().peerUrls());
    }

    @Test
    void theStoredFormFollowsTheVersionOfTheCluster() {
        assertEquals("3.5.0", cluster.storageVersion());
        for (String version : List.of("3.7.0", "3.6.0")) {
            applyVersion(version);
            assertEquals(version, cluster.storageVersion());
            assertEquals(version, reopened().storageVersion());
        }
        applyVersion("3.5.0");
        assertEquals("3.5.0", reopened().storageVersion());
    }

    private void applyVersion(String version) {
        WriteTxn txn = store.begin(++index, 1);
        cluster.applyVersion(version, txn);
        txn.end();
    }
}
