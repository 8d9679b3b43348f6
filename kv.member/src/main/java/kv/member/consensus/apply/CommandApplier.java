package kv.member.consensus.apply;

import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.spi.authentication.Identity;
import kv.member.cluster.Cluster;
import kv.member.cluster.version.ApplyRules;
import kv.member.consensus.command.V2Request;
import kv.member.log.Log;
import kv.member.service.auth.token.Tokens;
import kv.store.auth.AuthState;
import kv.store.mvcc.EngineState;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.ReadView;
import kv.store.mvcc.WriteTxn;

/// Applies commands: checks alarms and permissions, executes the command, and measures the time.
/// [CommandKind] defines this for each command. Confined to `kvd-apply`.
final class CommandApplier {

    private static final Log LOG = Log.of(CommandApplier.class);

    private final Cluster cluster;
    private final Alarms alarms;
    private final Tokens tokens;
    private final CommandMeter meter;
    private long skipped;

    CommandApplier(Cluster cluster, Alarms alarms, Tokens tokens, CommandMeter meter) {
        this.cluster = cluster;
        this.alarms = alarms;
        this.tokens = tokens;
        this.meter = meter;
    }

    /// Replaces the state by that of a snapshot, and reads alarms and members again. The tokens of
    /// replaced passwords end first, or they could read the new state.
    ///
    /// @return see [MvccStore#replaceBy]
    EngineState replaceState(MvccStore store, MvccStore.Prepared snapshot) {
        AuthState before = store.view().users();
        EngineState old = store.replaceBy(snapshot, users -> tokens.skipped(before, users));
        ReadView after = store.view();
        alarms.reload(after.tables());
        cluster.reload(after.tables());
        return old;
    }

    /// Applies a command as part of `txn`.
    ///
    /// @return the response for the client
    /// @throws KvException if the command is refused; it has then changed nothing
    /// @throws kv.raft.model.InvariantError if this version does not know the command
    Object apply(InternalRaftRequest command, WriteTxn txn) {
        CommandKind kind = CommandKind.of(command);
        long startNs = meter.start();
        Object response;
        try {
            ApplyRules rules = cluster.rules();
            kind.alarmPolicy().check(alarms, command, rules);
            if (txn.users().enabled()) {
                kind.permission().check(
                        rules.adapt(txn.access(caller(command.getHeader()))), command);
            }
            response = kind.effect().apply(
                    new ReplicatedState(txn, cluster, alarms, tokens), command);
        } catch (KvException refusal) {
            meter.refused(kind, command, refusal, startNs);
            throw refusal;
        }
        meter.done(kind, command, response, startNs);
        alarms.grown(kind.alarmPolicy().growthBytes(command));
        return response;
    }

    /// Skips a change of a v2 key, which only etcd members store. Logs the 1st, 2nd, 4th and so on.
    void skip(V2Request.KeyChange change) {
        if (Long.bitCount(++skipped) == 1) {
            LOG.warn("skipped a write to etcd's v2 API; such keys are lost when the last etcd"
                    + " member is replaced, so copy them first", "error", change.getMessage(),
                    "skipped", skipped);
        }
    }

    static Identity caller(RequestHeader header) {
        return new Identity(header.getUsername(), header.getAuthRevision());
    }
}
