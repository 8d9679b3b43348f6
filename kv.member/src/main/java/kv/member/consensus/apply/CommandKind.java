package kv.member.consensus.apply;

import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseCheckpointResponse;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.version.ApplyRules;
import kv.member.consensus.command.V2Request;
import kv.member.log.RequestText;
import kv.member.restore.RevisionBump;
import kv.raft.model.InvariantError;
import kv.store.schema.ClusterRows;

/// The replicated commands, one row for each field of `InternalRaftRequest` and named like it. A
/// row defines how to recognize the command, which alarms refuse it, who may execute it, its
/// effect, and its text in the log of slow requests.
///
/// The most frequent commands come first, because the lookup starts at the top.
enum CommandKind {

    PUT(InternalRaftRequest::hasPut, AlarmPolicy.GROWS,
            (access, command) -> access.put(command.getPut()),
            (state, command) -> state.txn().put(command.getPut()),
            command -> RequestText.of(command.getPut())),
    TXN(InternalRaftRequest::hasTxn, AlarmPolicy.GROWS,
            (access, command) -> access.txn(command.getTxn()),
            (state, command) -> state.txn().txn(command.getTxn()),
            command -> RequestText.of(command.getTxn())),
    DELETE_RANGE(InternalRaftRequest::hasDeleteRange, AlarmPolicy.USES_KEYS,
            (access, command) -> access.delete(command.getDeleteRange()),
            (state, command) -> state.txn().delete(command.getDeleteRange()),
            command -> RequestText.of(command.getDeleteRange())),
    RANGE(InternalRaftRequest::hasRange, AlarmPolicy.USES_KEYS,
            (access, command) -> access.read(
                    command.getRange().getKey(), command.getRange().getRangeEnd()),
            (state, command) -> state.txn().range(command.getRange())),
    COMPACTION(InternalRaftRequest::hasCompaction, AlarmPolicy.USES_KEYS, Permission.ANYONE,
            (state, command) -> state.txn().compact(command.getCompaction().getRevision())),

    LEASE_GRANT(InternalRaftRequest::hasLeaseGrant, AlarmPolicy.GROWS, Permission.ANYONE,
            (state, command) -> state.txn().leaseGrant(
                    command.getLeaseGrant().getID(), command.getLeaseGrant().getTTL())),
    LEASE_REVOKE(InternalRaftRequest::hasLeaseRevoke, AlarmPolicy.USES_KEYS,
            (access, command) -> access.leaseKeysWritable(command.getLeaseRevoke().getID()),
            (state, command) -> state.txn().leaseRevoke(command.getLeaseRevoke().getID()),
            command -> "id:%016x".formatted(command.getLeaseRevoke().getID())),
    LEASE_CHECKPOINT(InternalRaftRequest::hasLeaseCheckpoint, AlarmPolicy.HARMLESS,
            Permission.ANYONE,
            (state, command) -> {
                state.txn().leaseCheckpoint(
                        command.getLeaseCheckpoint().getCheckpointsList(), true);
                ApplyRules.setBy(command)
                        .ifPresent(rules -> state.cluster().applyRules(rules, state.txn()));
                return LeaseCheckpointResponse.getDefaultInstance();
            }),

    ALARM(InternalRaftRequest::hasAlarm, AlarmPolicy.HARMLESS, Permission.ANYONE,
            (state, command) -> state.alarms().apply(
                    command.getAlarm(), state.cluster().rules(), state.txn())),

    CLUSTER_VERSION_SET(InternalRaftRequest::hasClusterVersionSet, AlarmPolicy.HARMLESS,
            Permission.ANYONE,
            (state, command) -> {
                state.cluster().applyVersion(command.getClusterVersionSet().getVer(), state.txn());
                return command;
            }),
    CLUSTER_MEMBER_ATTR_SET(InternalRaftRequest::hasClusterMemberAttrSet, AlarmPolicy.HARMLESS,
            Permission.ANYONE,
            (state, command) -> {
                state.cluster().apply(command.getClusterMemberAttrSet(), state.txn());
                keepRulesOfLevel0(state, command);
                return command;
            }),
    DOWNGRADE_INFO_SET(InternalRaftRequest::hasDowngradeInfoSet, AlarmPolicy.HARMLESS,
            Permission.ANYONE,
            (state, command) -> {
                state.cluster().applyDowngrade(new ClusterRows.Downgrade(
                        command.getDowngradeInfoSet().getVer(),
                        command.getDowngradeInfoSet().getEnabled()), state.txn());
                return command;
            }),
    DOWNGRADE_VERSION_TEST(InternalRaftRequest::hasDowngradeVersionTest, AlarmPolicy.HARMLESS,
            Permission.ANYONE,
            (state, command) -> command),

    AUTHENTICATE(InternalRaftRequest::hasAuthenticate, AlarmPolicy.HARMLESS, Permission.ANYONE,
            (state, command) -> UserCommands.logIn(state, command.getAuthenticate())),
    AUTH_ENABLE(InternalRaftRequest::hasAuthEnable, (state, command) ->
            UserCommands.enable(state)),
    AUTH_DISABLE(InternalRaftRequest::hasAuthDisable, (state, command) ->
            UserCommands.disable(state)),
    AUTH_USER_ADD(InternalRaftRequest::hasAuthUserAdd, (state, command) ->
            UserCommands.add(state, command.getAuthUserAdd())),
    AUTH_USER_DELETE(InternalRaftRequest::hasAuthUserDelete, (state, command) ->
            UserCommands.delete(state, command.getAuthUserDelete().getName())),
    AUTH_USER_CHANGE_PASSWORD(InternalRaftRequest::hasAuthUserChangePassword, (state, command) ->
            UserCommands.changePassword(state, command.getAuthUserChangePassword())),
    AUTH_USER_GRANT_ROLE(InternalRaftRequest::hasAuthUserGrantRole, (state, command) ->
            UserCommands.grantRole(state, command.getAuthUserGrantRole())),
    AUTH_USER_REVOKE_ROLE(InternalRaftRequest::hasAuthUserRevokeRole, (state, command) ->
            UserCommands.revokeRole(state, command.getAuthUserRevokeRole())),
    AUTH_ROLE_ADD(InternalRaftRequest::hasAuthRoleAdd, (state, command) ->
            UserCommands.addRole(state, command.getAuthRoleAdd().getName())),
    AUTH_ROLE_DELETE(InternalRaftRequest::hasAuthRoleDelete, (state, command) ->
            UserCommands.deleteRole(state, command.getAuthRoleDelete().getRole())),
    AUTH_ROLE_GRANT_PERMISSION(InternalRaftRequest::hasAuthRoleGrantPermission,
            (state, command) ->
                    UserCommands.grantPermission(state, command.getAuthRoleGrantPermission())),
    AUTH_ROLE_REVOKE_PERMISSION(InternalRaftRequest::hasAuthRoleRevokePermission,
            (state, command) ->
                    UserCommands.revokePermission(state, command.getAuthRoleRevokePermission())),

    // These queries have no effect. Only etcd members send them through the log, and only the
    // member that sent one needs its result. kvd reads users and roles from the published state
    // instead.
    AUTH_STATUS(InternalRaftRequest::hasAuthStatus),
    AUTH_USER_GET(InternalRaftRequest::hasAuthUserGet),
    AUTH_USER_LIST(InternalRaftRequest::hasAuthUserList),
    AUTH_ROLE_GET(InternalRaftRequest::hasAuthRoleGet),
    AUTH_ROLE_LIST(InternalRaftRequest::hasAuthRoleList),

    /// kvd's own command, which no field of etcd carries.
    REVISION_BUMP(command -> RevisionBump.revisionIn(command) > 0, AlarmPolicy.HARMLESS,
            Permission.ANYONE,
            (state, command) -> {
                state.txn().bumpRevision(RevisionBump.revisionIn(command));
                return command;
            }),

    /// A command that no other row matches, from a newer version.
    UNKNOWN(command -> true, AlarmPolicy.HARMLESS, Permission.ANYONE, unsupported());

    private static final CommandKind[] ALL = values();

    private final Predicate<InternalRaftRequest> carriedBy;
    private final AlarmPolicy alarmPolicy;
    private final Permission permission;
    private final Effect effect;
    private final Function<InternalRaftRequest, String> details;
    private final String field = name().toLowerCase(Locale.ROOT);
    private final String operation = Stream.of(field.split("_"))
            .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
            .collect(Collectors.joining());

    /// The effect of a command on the replicated state.
    @FunctionalInterface
    interface Effect {

        /// Applies the command.
        ///
        /// @return the response for the client
        /// @throws kv.api.KvException if the command is refused; it has then changed nothing
        Object apply(ReplicatedState state, InternalRaftRequest command);
    }

    /// Creates the row of a query, which changes nothing.
    CommandKind(Predicate<InternalRaftRequest> carriedBy) {
        this(carriedBy, AlarmPolicy.HARMLESS, Permission.ANYONE, (state, command) -> command);
    }

    /// Creates the row of a change of users or roles. Only root may make it.
    CommandKind(Predicate<InternalRaftRequest> carriedBy,
            BiConsumer<ReplicatedState, InternalRaftRequest> change) {
        this(carriedBy, AlarmPolicy.HARMLESS, Permission.ROOT, (state, command) -> {
            change.accept(state, command);
            return command;
        });
    }

    /// Creates the row of a command whose text in the log is only the field's name.
    CommandKind(Predicate<InternalRaftRequest> carriedBy, AlarmPolicy alarmPolicy,
            Permission permission, Effect effect) {
        this(carriedBy, alarmPolicy, permission, effect, null);
    }

    CommandKind(Predicate<InternalRaftRequest> carriedBy, AlarmPolicy alarmPolicy,
            Permission permission, Effect effect,
            Function<InternalRaftRequest, String> details) {
        this.carriedBy = carriedBy;
        this.alarmPolicy = alarmPolicy;
        this.permission = permission;
        this.effect = effect;
        this.details = details;
    }

    /// kvd at level 0 follows no deviations. The entries after its publication must have the same
    /// results when a later release replays them.
    private static void keepRulesOfLevel0(ReplicatedState state, InternalRaftRequest publication) {
        if (!V2Request.accompanies(publication)
                && ClusterVersions.before35(state.cluster().membership().version())) {
            state.cluster().applyRules(ApplyRules.CURRENT, state.txn());
        }
    }

    /// The effect of an unknown command: stops the member, because skipping the command would make
    /// its state differ from that of the others.
    private static Effect unsupported() {
        return (state, command) -> {
            throw new InvariantError("a committed command is of a kind that this version does not"
                    + " know. Next: start the version of kvd or etcd that wrote it.");
        };
    }

    static CommandKind of(InternalRaftRequest command) {
        for (CommandKind kind : ALL) {
            if (kind.carriedBy.test(command)) {
                return kind;
            }
        }
        return UNKNOWN;
    }

    /// The command's name in metrics, such as `DeleteRange`.
    String operation() {
        return operation;
    }

    AlarmPolicy alarmPolicy() {
        return alarmPolicy;
    }

    Permission permission() {
        return permission;
    }

    Effect effect() {
        return effect;
    }

    /// The command as text in etcd's format, for the log.
    String text(InternalRaftRequest command) {
        return "header:<ID:" + Long.toUnsignedString(command.getHeader().getID()) + " > " + field
                + (details == null ? "" : ":<" + details.apply(command) + ">");
    }
}
