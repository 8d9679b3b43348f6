package kv.member.consensus.apply;

import static kv.member.consensus.apply.DeviationCommands.addUsers;
import static kv.member.consensus.apply.DeviationCommands.command;
import static kv.member.consensus.apply.DeviationCommands.grant;
import static kv.member.consensus.apply.DeviationCommands.nestedTxn;
import static kv.member.consensus.apply.DeviationCommands.put;
import static kv.member.consensus.apply.DeviationCommands.raiseAlarm;
import static kv.member.consensus.apply.DeviationCommands.txn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.spi.storage.Table;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.member.config.RefusedStart;
import kv.raft.model.EntryKind;
import kv.store.mvcc.WriteTxn;
import kv.store.password.Bcrypt;
import kv.store.schema.ClusterRows;
import kv.transport.peer.PeerVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Entries that etcd members have proposed are applied as they apply them.
class OlderRulesTest {

    private final MixedCluster world = new MixedCluster(2);

    private boolean writes(InternalRaftRequest.Builder command) {
        long before = world.store.view().revision();
        world.apply(command);
        return world.store.view().revision() > before;
    }

    private void addLeaseWithAKeyOfRoot() {
        world.apply(command().setLeaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(60)));
        world.apply(world.asUser("root", command().setPut(put("secret").setLease(7))));
    }

    @ParameterizedTest
    @CsvSource({"3.4.0, true", "3.5.0, false", "3.7.0, false"})
    void onlyVersion34ChecksLessOfATransaction(String version, boolean applied) {
        world.setVersion(version);
        addUsers(world);
        addLeaseWithAKeyOfRoot();
        assertEquals(applied, writes(world.asUser("app", txn(put("w").setPrevKv(true)))));
        assertEquals(applied, writes(world.asUser("app", txn(put("w").setLease(7)))));
        assertEquals(applied, writes(world.asUser("app", nestedTxn(put("other")))));
        assertFalse(writes(world.asUser("app", txn(put("other")))));
        assertFalse(writes(world.asUser("app", command().setPut(put("w").setPrevKv(true)))));
    }

    @ParameterizedTest
    @CsvSource({"3.4.0, false", "3.7.0, true"})
    void version34NeedsTheCurrentRevisionOfRootForALease(String version, boolean applied) {
        world.setVersion(version);
        addUsers(world);
        addLeaseWithAKeyOfRoot();
        var revoke = world.asUser(
                "root", command().setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(7)));
        world.apply(world.asUser("root", grant("x", "")));
        assertEquals(applied, writes(revoke));
    }

    @ParameterizedTest
    @CsvSource({"3.4.0, true", "3.7.0, false"})
    void version34AcceptsEmptyValues(String version, boolean applied) {
        world.setVersion(version);
        addUsers(world);
        long before = world.store.view().users().revision();
        world.apply(world.asUser("root", grant("z", "a")));
        assertEquals(applied, world.store.view().users().revision() > before);

        world.apply(world.asUser(
                "root", command().setAuthUserAdd(AuthUserAddRequest.newBuilder().setName("e"))));
        assertEquals(applied, Bcrypt.matches(new byte[0], world.store.view().users().account("e")
                .orElseThrow().passwordHash().toByteArray()));

        world.apply(raiseAlarm(AlarmType.NONE));
        assertEquals(applied, world.alarms.raised(AlarmType.NONE));
    }

    @ParameterizedTest
    @CsvSource({"3.4.0, 3.4.23, true", "3.5.0, 3.5.16, true", "3.5.0, 3.5.33, false",
        "3.7.0, 3.7.0, true", "3.7.0, 3.7.1, false"})
    void aNestedPutDuringNospaceFollowsThePatchRelease(
            String version, String release, boolean applied) {
        world.setVersion(version);
        world.othersRelease = release;
        CompletableFuture<Void> ready = world.publish();
        world.applyProposed();
        assertEquals(CompletableFuture.State.SUCCESS, ready.state());

        world.apply(raiseAlarm(AlarmType.NOSPACE));
        assertEquals(applied, writes(nestedTxn(put("w"))));
        assertFalse(writes(txn(put("w"))));
        assertEquals(world.cluster.rules(), storedRules());
    }

    @Test
    void aRunningMemberFollowsAnUpdateOfEtcd() {
        world.setVersion("3.5.0");
        world.othersRelease = "3.5.33";
        world.publish();
        world.applyProposed();
        world.features.add(ApplyDeviation.Feature.USERS);
        world.othersRelease = "3.5.16";
        world.versions.doWork(Long.MAX_VALUE / 4);
        world.applyProposed();
        assertTrue(world.cluster.rules().has(ApplyDeviation.TXN_PUT_KEY_ONLY));
        world.versions.agreement().requireCompatible();

        world.othersRelease = "3.5.33";
        world.versions.doWork(Long.MAX_VALUE / 2);
        world.applyProposed();
        assertEquals(ApplyRules.CURRENT, world.cluster.rules());
    }

    @Test
    void theFirstStartBesideAnOldPatchReleaseIsRefusedWhileUsersAreOn() {
        world.setVersion("3.5.0");
        world.othersRelease = "3.5.16";
        world.versions.agreement().requireCompatible();
        world.features.add(ApplyDeviation.Feature.USERS);
        assertTrue(assertThrows(RefusedStart.class, world.versions.agreement()::requireCompatible)
                .reason().contains("update it to 3.5.30"));

        CompletableFuture<Void> ready = world.publish();
        world.applyProposed();
        assertInstanceOf(RefusedStart.class, ready.exceptionNow());
        world.versions.doWork(Long.MAX_VALUE / 4);
        assertEquals(0, world.proposed.size(), "the next start must be refused too");
    }

    @Test
    void aTakeoverIsRefusedThereEvenIfItsLogHasTheRules() {
        world.setVersion("3.5.0");
        world.othersRelease = "3.5.16";
        world.publish();
        world.applyProposed();
        world.features.add(ApplyDeviation.Feature.USERS);
        world.versions.agreement().onTakeover();
        assertThrows(RefusedStart.class, world.versions.agreement()::requireCompatible);
    }

    @Test
    void aMemberThatHasConvertedTheDirectoryOfEtcdIsNoLongerRefused() {
        world.setVersion("3.5.0");
        world.othersRelease = "3.5.16";
        world.takenOver = true;
        world.features.add(ApplyDeviation.Feature.USERS);
        world.versions.agreement().requireCompatible();

        CompletableFuture<Void> ready = world.publish();
        world.applyProposed();
        assertEquals(CompletableFuture.State.SUCCESS, ready.state());
        assertTrue(world.cluster.rules().has(ApplyDeviation.TXN_PUT_KEY_ONLY));
    }

    @Test
    void entriesAfterAPublicationOfLevel0KeepTheirResults() {
        world.setVersion("3.4.0");
        addUsers(world);
        byte[] publication = v2Put("/0/members/2/attributes", "{}").build().toByteArray();
        byte[] ofEtcd = v2Put("/0/members/2/attributes", "{}")
                .addField(5, UnknownFieldSet.Field.newBuilder().addVarint(0).build())
                .build().toByteArray();

        world.append(EntryKind.NORMAL, ofEtcd);
        assertTrue(writes(world.asUser("app", nestedTxn(put("other")))));
        world.append(EntryKind.NORMAL, publication);
        assertFalse(writes(world.asUser("app", nestedTxn(put("other")))));
    }

    @Test
    void aStateThatLevel0HasStoredKeepsItsRules() {
        world.setVersion("3.4.0");
        addUsers(world);
        assertEquals(ApplyRules.ETCD_34, storedRules());
        WriteTxn txn = world.store.begin(world.store.appliedIndex() + 1, 1);
        txn.deleteRow(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES));
        txn.end();

        world.cluster.reload(world.store.publish().tables());
        assertFalse(writes(world.asUser("app", nestedTxn(put("other")))));
        assertEquals(ApplyRules.CURRENT, storedRules());

        world.publish();
        world.applyProposed();
        assertTrue(world.store.view().tables()
                .get(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES)).isPresent(),
                "a snapshot of this member must contain the rules");
        assertEquals(ApplyRules.CURRENT, storedRules());
    }

    /// A member that has taken over from etcd after the entry with the rules has not applied that
    /// entry.
    @Test
    void theRulesOf34EndWithThatVersionEvenIfAnEntryHasSetThem() {
        world.setVersion("3.4.0");
        addUsers(world);
        world.apply(ApplyRules.ETCD_34.command());
        assertTrue(writes(world.asUser("app", nestedTxn(put("other")))));
        world.setVersion("3.7.0");
        assertFalse(writes(world.asUser("app", nestedTxn(put("other")))));
        assertEquals(ApplyRules.CURRENT, storedRules());
    }

    private ApplyRules storedRules() {
        return new Cluster(world.store.view().tables(), new LearnerLimit(1)).rules();
    }

    @Test
    void aWriteToTheV2ApiIsSkipped() {
        world.append(EntryKind.NORMAL, v2Put("/1/old", "1").build().toByteArray());
        assertTrue(writes(command().setPut(put("next"))));
        assertEquals(1, world.store.view().keyCount());
    }

    @Test
    void theOnlyMemberStaysAtTheVersionOfItsEtcd() {
        MixedCluster alone = new MixedCluster(1);
        alone.localVersion = new PeerVersion(3, 4);
        alone.publish();
        alone.applyProposed();
        assertEquals("3.4.0", alone.cluster.membership().version());
    }

    private static UnknownFieldSet.Builder v2Put(String path, String value) {
        return UnknownFieldSet.newBuilder()
                .addField(1, UnknownFieldSet.Field.newBuilder().addVarint(9).build())
                .addField(2, text("PUT")).addField(3, text(path)).addField(4, text(value));
    }

    private static UnknownFieldSet.Field text(String text) {
        return UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text)).build();
    }
}
