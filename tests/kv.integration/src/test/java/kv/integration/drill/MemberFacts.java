package kv.integration.drill;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.StatusRuntimeException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseStatus;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;

/// Reads the state that one member serves, as a map from a name, such as `key k/a` or `user root`,
/// to a line of text.
final class MemberFacts {

    static final String KEY = "key ";
    static final String LOGIN = "login ";
    static final String MEMBER = "member ";
    static final String REVISION = "revision";

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final DrilledCluster cluster;
    private final DrillClient client;
    private final DrilledMember node;
    private final Map<String, String> facts = new TreeMap<>();

    private MemberFacts(DrilledCluster cluster, DrilledMember node) {
        this.cluster = cluster;
        this.client = cluster.client;
        this.node = node;
    }

    /// Reads the facts of a member. A learner serves only its keys.
    static Map<String, String> of(DrilledCluster cluster, DrilledMember node) {
        MemberFacts reader = new MemberFacts(cluster, node);
        reader.readKeys();
        if (node.servesAllRequests()) {
            reader.readUsers();
            reader.readLogins();
            reader.readLeases();
            reader.readCluster();
        }
        return reader.facts;
    }

    static String singleLine(Message message) {
        return TextFormat.printer().emittingSingleLine(true).printToString(message).strip();
    }

    private void readKeys() {
        if (!node.servesAllRequests()) {
            client.renewToken(cluster.voters().getFirst());
        }
        RangeResponse range = client.call(node, RangeRequest.newBuilder().setKey(ALL)
                .setRangeEnd(ALL).setSerializable(!node.servesAllRequests()).build(),
                RangeResponse.getDefaultInstance());
        facts.put(REVISION, Long.toString(range.getHeader().getRevision()));
        for (KeyValue pair : range.getKvsList()) {
            facts.put(KEY + pair.getKey().toStringUtf8(), "created " + pair.getCreateRevision()
                    + ", changed " + pair.getModRevision() + ", version " + pair.getVersion()
                    + ", lease " + pair.getLease() + ", value #"
                    + Arrays.hashCode(pair.getValue().toByteArray()));
        }
    }

    private void readUsers() {
        for (String user : client.call(node, AuthUserListRequest.getDefaultInstance(),
                AuthUserListResponse.getDefaultInstance()).getUsersList()) {
            facts.put("user " + user, client.call(node,
                    AuthUserGetRequest.newBuilder().setName(user).build(),
                    AuthUserGetResponse.getDefaultInstance()).getRolesList().toString());
        }
        for (String role : client.call(node, AuthRoleListRequest.getDefaultInstance(),
                AuthRoleListResponse.getDefaultInstance()).getRolesList()) {
            // The permissions listed for the role root depend on the version, and are not stored.
            facts.put("role " + role, role.equals(DrillClient.ROOT) ? "" : client.call(node,
                    AuthRoleGetRequest.newBuilder().setRole(role).build(),
                    AuthRoleGetResponse.getDefaultInstance()).getPermList().stream()
                    .map(MemberFacts::singleLine).sorted().toList().toString());
        }
    }

    private void readLogins() {
        client.passwords().forEach((user, password) -> facts.put(LOGIN + user,
                loginResult(client, node, user, password) + ", "
                        + loginResult(client, node, user, "")));
    }

    /// Tries a login, and returns `accepted`, `refused`, or `off` if authentication is off.
    static String loginResult(DrillClient client, DrilledMember node, String user,
            String password) {
        try {
            client.login(node, user, password);
            return "accepted";
        } catch (StatusRuntimeException failure) {
            if (DrillClient.isUndecided(failure)) {
                throw failure;
            }
            return failure.getMessage().contains("not enabled") ? "off" : "refused";
        }
    }

    private void readLeases() {
        for (LeaseStatus lease : client.call(node, LeaseLeasesRequest.getDefaultInstance(),
                LeaseLeasesResponse.getDefaultInstance()).getLeasesList()) {
            facts.put("lease " + lease.getID(), "granted for " + client.call(node,
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).build(),
                    LeaseTimeToLiveResponse.getDefaultInstance()).getGrantedTTL());
        }
    }

    private void readCluster() {
        for (Member listed : cluster.listMembers(node)) {
            boolean wrongFlag = EtcdFault.UPDATED_LEARNER_LISTED_AS_VOTER.affects(node.program)
                    && !cluster.members(m -> m.id == listed.getID() && m.learner
                            && m.updatedAsLearner).isEmpty();
            facts.put(MEMBER + Long.toHexString(listed.getID()),
                    singleLine(wrongFlag ? listed.toBuilder().setIsLearner(true).build() : listed));
        }
        facts.put("alarms", client.call(node, AlarmRequest.getDefaultInstance(),
                AlarmResponse.getDefaultInstance()).getAlarmsList().stream()
                .map(MemberFacts::singleLine).sorted().toList().toString());
    }
}
