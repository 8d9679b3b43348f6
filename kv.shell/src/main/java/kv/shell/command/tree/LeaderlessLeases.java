package kv.shell.command.tree;

import java.io.PrintStream;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.copy.Leases;

/// The leases of a cluster that may have lost its quorum. Only a leader knows their TTLs, so after
/// the first failed request all TTLs count as unknown. Used by one thread.
final class LeaderlessLeases implements Leases {

    private final Leases cluster;
    private final PrintStream err;
    private boolean failed;

    LeaderlessLeases(Leases cluster, PrintStream err) {
        this.cluster = cluster;
        this.err = err;
    }

    @Override
    public long ttl(long id) {
        try {
            return failed ? UNKNOWN : cluster.ttl(id);
        } catch (KvException e) {
            if (e.status() != StatusCode.DEADLINE_EXCEEDED
                    && e.status() != StatusCode.UNAVAILABLE) {
                throw e;
            }
            failed = true;
            err.println("Warning: no leader tells the times of leases. In another cluster, their"
                    + " keys need import --no-leases.");
            return UNKNOWN;
        }
    }

    @Override
    public long grant(long id, long ttl) {
        return cluster.grant(id, ttl);
    }
}
