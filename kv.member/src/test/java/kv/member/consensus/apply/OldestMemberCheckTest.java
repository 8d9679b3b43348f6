package kv.member.consensus.apply;

import static kv.member.consensus.apply.DeviationCommands.addUsers;
import static kv.member.consensus.apply.DeviationCommands.command;
import static kv.member.consensus.apply.DeviationCommands.enableAuth;
import static kv.member.consensus.apply.DeviationCommands.grant;
import static kv.member.consensus.apply.DeviationCommands.nestedTxn;
import static kv.member.consensus.apply.DeviationCommands.put;
import static kv.member.consensus.apply.DeviationCommands.raiseAlarm;
import static kv.member.consensus.apply.DeviationCommands.txn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.Random;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.membershippb.DowngradeInfoSetRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.member.consensus.command.V2Request;
import kv.member.service.auth.Passwords;
import kv.member.service.auth.ReplicatedAuth;
import kv.raft.model.ConfChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// This member proposes only what all members apply alike.
class OldestMemberCheckTest {

    private final MixedCluster world = new MixedCluster(2);

    private void admit(InternalRaftRequest.Builder command) {
        world.context.proposer().check().admit(command);
    }

    private KvException refusal(InternalRaftRequest.Builder command) {
        return assertThrows(KvException.class, () -> admit(command));
    }

    private void assertRefused(String text, InternalRaftRequest.Builder command) {
        String message = refusal(command).getMessage();
        assertTrue(message.contains(text), message);
    }

    private InternalRaftRequest lastProposal() throws Exception {
        return InternalRaftRequest.parseFrom(world.proposed.removeLast().payload().bytes());
    }

    private static InternalRaftRequest.Builder hashOnly() {
        return command().setAuthUserChangePassword(AuthUserChangePasswordRequest.newBuilder()
                .setName("root").setHashedPassword("aGFzaA=="));
    }

    /// The version is empty at each start until the log is replayed.
    @ParameterizedTest
    @CsvSource({"'', true", "3.0.0, true", "3.4.0, true", "3.5.0, true", "3.6.0, false"})
    void aPublicationHasTheFormsOfAllPossibleMembers(String version, boolean v2) throws Exception {
        world.setVersion(version);
        world.publish();
        InternalRaftRequest publication = lastProposal();
        assertTrue(publication.hasClusterMemberAttrSet());
        assertEquals(v2, V2Request.accompanies(publication));
    }

    @ParameterizedTest
    @CsvSource({"3.4.0, '', secret", "'', 3.4.23, secret", "3.5.0, '', ''", "3.0.0, 3.5.16, ''"})
    void theLogHasThePasswordOnlyForEtcd34(String version, String others, String inLog)
            throws Exception {
        world.setVersion(version);
        world.othersRelease = others;
        ReplicatedAuth auth = new ReplicatedAuth(world.context,
                new Passwords(Runnable::run, new Random(1), 4), null, world.versions.survey());

        auth.userAdd(ClientCall.unlimited(), AuthUserAddRequest.newBuilder()
                .setName("a").setPassword("secret").build(), new AwaitedReply<>());
        AuthUserAddRequest added = lastProposal().getAuthUserAdd();
        assertEquals(inLog, added.getPassword());
        assertFalse(added.getHashedPassword().isEmpty());

        auth.userChangePassword(ClientCall.unlimited(), AuthUserChangePasswordRequest.newBuilder()
                .setName("a").setPassword("secret").build(), new AwaitedReply<>());
        assertEquals(inLog, lastProposal().getAuthUserChangePassword().getPassword());
    }

    @Test
    void aHashAloneIsRefusedWhileAMemberMayRunEtcd34() {
        assertRefused("start all members", hashOnly());
        world.setVersion("3.4.0");
        assertRefused("needs cluster version 3.5, but the cluster has 3.4; replace", hashOnly());
        world.setVersion("3.5.0");
        admit(hashOnly());
    }

    @Test
    void clientsOfThisMemberGetAllChecksBesideEtcd34() {
        world.setVersion("3.4.0");
        addUsers(world);
        admit(world.asUser("app", nestedTxn(put("w"))));
        assertRefused("permission denied", world.asUser("app", nestedTxn(put("other"))));
        assertRefused("permission denied", world.asUser("app", txn(put("w").setPrevKv(true))));
        assertRefused("invalid auth management", world.asUser("root", grant("z", "a")));
        assertRefused("an alarm other than", raiseAlarm(AlarmType.NONE));
        world.apply(raiseAlarm(AlarmType.NOSPACE));
        assertRefused("space exceeded", world.asUser("app", nestedTxn(put("w"))));
    }

    @Test
    void whatAllVersionsDenyIsLeftToApplyUnlessTheTokenIsNewerThanTheState() {
        world.setVersion("3.4.0");
        addUsers(world);
        InternalRaftRequest.Builder denied = world.asUser("app", txn(put("other")));
        admit(denied);
        denied.getHeaderBuilder().setAuthRevision(denied.getHeader().getAuthRevision() + 1);
        assertRefused("permission denied", denied);
    }

    @Test
    void aWriteWithAForbiddenRangeStaysOutOfTheLogOfOlderMembers() {
        world.setVersion("3.4.0");
        addUsers(world);
        InternalRaftRequest.Builder command = world.asUser("app", txn(put("w")));
        command.getTxnBuilder().addFailure(RequestOp.newBuilder().setRequestRange(
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("other"))));
        assertRefused("permission denied", command);
    }

    @Test
    void aWriteWithARangeThatWouldFailStaysOutOfTheLogOfOlderMembers() {
        InternalRaftRequest.Builder command = txn(put("w"));
        command.getTxnBuilder().addSuccess(
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setRevision(9)));
        world.setVersion("3.6.0");
        assertEquals(ErrorCode.FUTURE_REVISION, refusal(command).code().orElseThrow());
        world.setVersion("3.7.0");
        admit(command);
    }

    @Test
    void aPutThatNeedsADeletedKeyStaysOutOfTheLogOfEtcd() {
        world.setVersion("3.7.0");
        world.othersRelease = "3.7.5";
        world.versions.survey().ask();
        assertRefused("duplicate key", afterDeletionFromK(txn(put("k").setIgnoreValue(true))));
        assertRefused("duplicate key",
                afterDeletionFromK(nestedTxn(put("z").setIgnoreLease(true))));
        admit(afterDeletionFromK(txn(put("a").setIgnoreValue(true))));
        admit(afterDeletionFromK(txn(put("z"))));
    }

    private static InternalRaftRequest.Builder afterDeletionFromK(
            InternalRaftRequest.Builder command) {
        command.getTxnBuilder().addSuccessBuilder(0).getRequestTxnBuilder().addFailureBuilder()
                .getRequestDeleteRangeBuilder().setKey(ByteString.copyFromUtf8("k"))
                .setRangeEnd(ByteString.copyFrom(new byte[1]));
        return command;
    }

    @Test
    void authenticationIsNotTurnedOnBesideAnOldPatchRelease() {
        world.setVersion("3.5.0");
        world.othersRelease = "3.5.16";
        world.versions.survey().ask();
        assertRefused("update it to 3.5.30 or later", enableAuth());
        world.othersRelease = "3.5.30";
        world.versions.survey().ask();
        admit(enableAuth());
    }

    @Test
    void aDowngradeTo34IsCanceledOnlyWhileNoMemberRunsIt() {
        world.setVersion("3.4.0");
        world.apply(command().setDowngradeInfoSet(
                DowngradeInfoSetRequest.newBuilder().setEnabled(true).setVer("3.4.0")));
        var cancel = command().setDowngradeInfoSet(DowngradeInfoSetRequest.getDefaultInstance());
        world.othersRelease = "3.5.33";
        world.versions.survey().ask();
        admit(cancel);
        world.othersRelease = "3.4.23";
        world.versions.survey().ask();
        assertRefused("a downgrade needs", cancel);
    }

    @Test
    void etcd34AllowsOneLearner() {
        world.setVersion("3.4.0");
        world.context.proposer().check().admitLearner();
        world.addMember(3, ConfChange.Kind.ADD_LEARNER);
        assertThrows(KvException.class, world.context.proposer().check()::admitLearner);
        world.setVersion("3.5.0");
        world.context.proposer().check().admitLearner();
    }
}
