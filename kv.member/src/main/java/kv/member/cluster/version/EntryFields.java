package kv.member.cluster.version;

import static kv.member.cluster.version.ApplyDeviation.ALARM_NONE_RAISED;
import static kv.member.cluster.version.ApplyDeviation.EMPTY_PASSWORD_VALID;
import static kv.member.cluster.version.ApplyDeviation.EMPTY_RANGE_GRANTED;
import static kv.member.cluster.version.ApplyDeviation.NESTED_PUT_FREE;
import static kv.member.cluster.version.ApplyDeviation.NESTED_TXN_UNCHECKED;
import static kv.member.cluster.version.ApplyDeviation.ROOT_LEASE_CHECKED;
import static kv.member.cluster.version.ApplyDeviation.TXN_PUT_KEY_ONLY;
import static kv.member.cluster.version.ApplyDeviation.UPDATE_UNMARKS_LEARNER;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequestOrBuilder;
import kv.transport.peer.PeerVersion;

/// The table of all fields of log entries: from which version of etcd on a field is understood,
/// what becomes of a proposal that older members would misread, and which [ApplyDeviation]s concern
/// it. A test compares it with the messages. Stateless.
public final class EntryFields {

    /// The version that understands the fewest fields.
    public static final PeerVersion ETCD_34 = new PeerVersion(3, 4);

    private static final PeerVersion ETCD_35 = new PeerVersion(3, 5);
    private static final PeerVersion ETCD_36 = new PeerVersion(3, 6);
    private static final String COMMAND_MESSAGE = "InternalRaftRequest";

    /// What is done with a proposal while a member is too old for one of its fields.
    public enum Fallback {

        /// The proposal is also encoded as a request of the v2 API. Versions up to 3.6 read that
        /// form, and 3.7 skips it; neither form alone is understood by all.
        ALSO_AS_V2,
        /// The proposal is refused.
        REFUSED
    }

    /// One row of the table: some fields of a protobuf message, and which etcd versions understand
    /// them.
    ///
    /// @param message the name of a message
    /// @param fields names of its fields, separated by spaces
    /// @param sinceVersion the first version that understands all their values
    /// @param isMisread whether older versions would misread a command because of these fields
    /// @param errorSubject how an error message names such a command
    /// @param deviations how older releases apply these fields differently
    public record Row(String message, String fields, PeerVersion sinceVersion,
            Predicate<InternalRaftRequestOrBuilder> isMisread, Fallback fallback,
            String errorSubject, List<ApplyDeviation> deviations) {
    }

    static final List<Row> ROWS = List.of(
            always(COMMAND_MESSAGE, "header ID range put delete_range txn compaction lease_grant"
                    + " lease_revoke alarm auth_enable auth_disable authenticate auth_user_add"
                    + " auth_user_delete auth_user_get auth_user_change_password"
                    + " auth_user_grant_role auth_user_revoke_role auth_user_list auth_role_list"
                    + " auth_role_add auth_role_delete auth_role_get auth_role_grant_permission"
                    + " auth_role_revoke_permission"),
            // An etcd leader does not reset checkpoints, so kvd writes them only among kvd members.
            always(COMMAND_MESSAGE, "lease_checkpoint"),
            // 3.4 panics on each of the following commands. A cluster at 3.5 can still go back to
            // 3.4, so etcd 3.5 itself writes the first two in the form of the v2 API.
            new Row(COMMAND_MESSAGE, "cluster_version_set cluster_member_attr_set", ETCD_36,
                    command -> command.hasClusterVersionSet() || command.hasClusterMemberAttrSet(),
                    Fallback.ALSO_AS_V2, "", List.of()),
            since(ETCD_35, COMMAND_MESSAGE, "auth_status", "a query of the auth status",
                    InternalRaftRequestOrBuilder::hasAuthStatus),
            since(ETCD_35, COMMAND_MESSAGE, "downgrade_info_set", "a downgrade",
                    InternalRaftRequestOrBuilder::hasDowngradeInfoSet),
            since(ETCD_36, COMMAND_MESSAGE, "downgrade_version_test", "a test of a downgrade",
                    InternalRaftRequestOrBuilder::hasDowngradeVersionTest),
            always("RequestHeader", "ID username auth_revision"),

            // Up to 3.6, only the member that proposed a transaction checks the revisions of its
            // ranges; the others apply its writes. So kvd also checks these revisions before it
            // proposes.
            always("RangeRequest", "key range_end limit revision sort_order sort_target"
                    + " serializable keys_only count_only min_mod_revision max_mod_revision"
                    + " min_create_revision max_create_revision"),
            always("PutRequest", "key value ignore_value ignore_lease"),
            always("PutRequest", "prev_kv", TXN_PUT_KEY_ONLY),
            always("PutRequest", "lease", TXN_PUT_KEY_ONLY, ROOT_LEASE_CHECKED),
            always("DeleteRangeRequest", "key range_end prev_kv"),
            always("TxnRequest", "compare success failure"),
            always("Compare", "result target key version create_revision mod_revision value lease"
                    + " range_end"),
            always("RequestOp", "request_range request_put request_delete_range"),
            always("RequestOp", "request_txn", NESTED_TXN_UNCHECKED, NESTED_PUT_FREE),
            always("CompactionRequest", "revision physical"),

            always("LeaseGrantRequest", "TTL ID"),
            always("LeaseRevokeRequest", "ID", ROOT_LEASE_CHECKED),
            always("LeaseCheckpointRequest", "checkpoints"),
            always("LeaseCheckpoint", "ID remaining_TTL"),

            always("AlarmRequest", "action memberID"),
            // 3.5 panics when an alarm of an unknown type is raised.
            since(ETCD_36, "AlarmRequest", "alarm", "an alarm other than NOSPACE and CORRUPT",
                    command -> raisesOtherAlarm(command.getAlarm()), ALARM_NONE_RAISED),

            always("InternalAuthenticateRequest", "name password simple_token"),
            always("AuthUserAddRequest", "name options"),
            always("UserAddOptions", "no_password"),
            always("AuthUserChangePasswordRequest", "name"),
            // 3.4 reads only `password`. Without it, the user would get the empty password.
            since(ETCD_35, "AuthUserAddRequest", "password hashedPassword",
                    "a password that is empty or only a hash",
                    command -> command.hasAuthUserAdd()
                            && !command.getAuthUserAdd().getOptions().getNoPassword()
                            && command.getAuthUserAdd().getPassword().isEmpty(),
                    EMPTY_PASSWORD_VALID),
            since(ETCD_35, "AuthUserChangePasswordRequest", "password hashedPassword",
                    "a password that is empty or only a hash",
                    command -> command.hasAuthUserChangePassword()
                            && command.getAuthUserChangePassword().getPassword().isEmpty(),
                    EMPTY_PASSWORD_VALID),
            always("AuthUserDeleteRequest", "name"),
            always("AuthUserGetRequest", "name"),
            always("AuthUserGrantRoleRequest", "user role"),
            always("AuthUserRevokeRoleRequest", "name role"),
            always("AuthRoleAddRequest", "name"),
            always("AuthRoleDeleteRequest", "role"),
            always("AuthRoleGetRequest", "role"),
            always("AuthRoleGrantPermissionRequest", "name"),
            // 3.4 before 3.4.25 panics if the permission is missing.
            since(ETCD_35, "AuthRoleGrantPermissionRequest", "perm", "a grant without a permission",
                    command -> command.hasAuthRoleGrantPermission()
                            && !command.getAuthRoleGrantPermission().hasPerm()),
            always("Permission", "permType"),
            always("Permission", "key range_end", EMPTY_RANGE_GRANTED),
            always("AuthRoleRevokePermissionRequest", "role key range_end"),

            // The following messages occur only inside commands that have a row above.
            always("ClusterVersionSetRequest", "ver"),
            always("ClusterMemberAttrSetRequest", "member_ID member_attributes"),
            always("Attributes", "name client_urls"),
            always("DowngradeInfoSetRequest", "enabled ver"),
            always("DowngradeVersionTestRequest", "ver"),

            // kvd proposes membership changes only as `ConfChange`, never as `ConfChangeV2`, on
            // which etcd panics. All versions know its four types; 3.4 refuses a second learner.
            always("ConfChange", "type node_id context id", UPDATE_UNMARKS_LEARNER));

    /// For each known etcd version, the rows of the fields that it does not understand.
    private static final Map<PeerVersion, List<Row>> NEWER_ROWS_BY_VERSION =
            EtcdVersions.ALL.stream().collect(
                    Collectors.toUnmodifiableMap(version -> version, EntryFields::newerThan));

    private EntryFields() {
    }

    private static Row always(String message, String fields, ApplyDeviation... deviations) {
        return since(ETCD_34, message, fields, "", builder -> false, deviations);
    }

    private static Row since(PeerVersion version, String message, String fields, String what,
            Predicate<InternalRaftRequestOrBuilder> misread, ApplyDeviation... deviations) {
        return new Row(
                message, fields, version, misread, Fallback.REFUSED, what, List.of(deviations));
    }

    private static boolean raisesOtherAlarm(AlarmRequest request) {
        return request.getAction() == AlarmRequest.AlarmAction.ACTIVATE
                && request.getAlarm() != AlarmType.NOSPACE
                && request.getAlarm() != AlarmType.CORRUPT;
    }

    /// Returns the rows of the fields for which a member of this version would misread a command.
    public static List<Row> misreadRows(InternalRaftRequestOrBuilder command, PeerVersion version) {
        List<Row> newer = NEWER_ROWS_BY_VERSION.containsKey(version)
                ? NEWER_ROWS_BY_VERSION.get(version) : newerThan(version);
        return newer.isEmpty() ? newer
                : newer.stream().filter(row -> row.isMisread().test(command)).toList();
    }

    private static List<Row> newerThan(PeerVersion version) {
        return ROWS.stream().filter(row -> row.sinceVersion().compareTo(version) > 0).toList();
    }
}
