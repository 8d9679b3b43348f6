package kv.member.apply;

import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.spi.authentication.Identity;
import kv.member.auth.token.Tokens;
import kv.member.cluster.Cluster;
import kv.store.mvcc.WriteTxn;
import kv.store.rows.TableRows;

/// Applies commands: checks alarms and permissions, executes the command, and measures the time.
/// [CommandKind] defines this for each command. Confined to `kvd-apply`.
final class CommandApplier {

    private final Cluster cluster;
    private final Alarms alarms;
    private final Tokens tokens;
    private final CommandMeter meter;

    CommandApplier(Cluster cluster, Alarms alarms, Tokens tokens, CommandMeter meter) {
        this.cluster = cluster;
        this.alarms = alarms;
        this.tokens = tokens;
        this.meter = meter;
    }

    /// Reads alarms and members again after a snapshot has replaced the state.
    void reload(TableRows tables) {
        alarms.reload(tables);
        cluster.reload(tables);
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
            kind.alarmPolicy().check(alarms, command);
            if (txn.users().enabled()) {
                kind.permission().check(txn.access(caller(command.getHeader())), command);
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

    private static Identity caller(RequestHeader header) {
        return new Identity(header.getUsername(), header.getAuthRevision());
    }
}
