package kv.member.restore;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.raft.model.ConfState;
import kv.raft.model.Message;
import kv.store.mvcc.MvccStore;
import kv.store.wal.WalPosition;

/// The bump that a restore has left to the first leader, because members that are restored at
/// different times cannot take one revision from their clocks. Any thread.
///
/// Every other log has term 1 at the index of its last founder. The log of such a restore has
/// [#LOG_TERM] there, and the bump is its next entry. So Raft's log matching sends the entry to no
/// member that was restored in another way. That member needs a snapshot, and gets one only with
/// the bump in it.
public final class PendingBump {

    /// The term at which the log of a restore begins, if the bump is left to the first leader.
    public static final long LOG_TERM = 2;

    private static final Log LOG = Log.of(PendingBump.class);
    private static final String ADVICE = "restore this member again, with the program, the source"
            + " and the --bump-revision of the other members. If they are not restored, stop all"
            + " members, and restore each one with kvd";

    /// The index at which the log begins, and the number of voters; 0 if no bump was pending.
    private final long founders;
    private final MvccStore store;
    private final LongSupplier nowMs;
    private final Set<Long> otherwiseRestored = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    /// @param applied the position of the store when the member starts
    /// @param members the members at that position
    public PendingBump(WalPosition applied, ConfState members, MvccStore store,
            LongSupplier nowMs) {
        founders = isAt(applied, members) ? applied.index() : 0;
        this.store = store;
        this.nowMs = nowMs;
    }

    /// Whether a state still needs its bump. No other state looks like that: each voter takes one
    /// entry, and a leader's first entry adds none.
    public static boolean isAt(WalPosition applied, ConfState members) {
        return applied.term() == LOG_TERM && applied.index() == members.voters().size();
    }

    /// The command with which a leader must continue a log that ends at this index.
    public Optional<InternalRaftRequest> commandAfter(long lastIndex) {
        return isPending() && lastIndex == founders ? Optional.of(RevisionBump.command(
                RevisionBump.target(store.view().revision(), nowMs.getAsLong())))
                : Optional.empty();
    }

    private boolean isPending() {
        return founders > 0 && store.view().appliedIndex() == founders;
    }

    /// Whether this leader must not send a snapshot yet, because the receiver would get the entry
    /// next. The member stops if the others that can take the entry are no quorum.
    public boolean withholdsSnapshot(long receiver) {
        if (!isPending()) {
            return false;
        }
        if (otherwiseRestored.add(receiver)) {
            LOG.warn("a member was not restored like this one; it gets the data once a majority"
                    + " has raised the revision", "remote-peer-id", Long.toHexString(receiver));
        }
        if (founders - otherwiseRestored.size() <= founders / 2) {
            stop();
        }
        return true;
    }

    /// Whether a message may reach the Raft core. The member stops if the message is from a leader
    /// whose log begins in another way, because that leader has not raised the revision alike.
    public boolean admits(Message message) {
        if (founders == 0) {
            return true;
        }
        if (message instanceof Message.Append append && append.prev().index() <= founders
                && append.prev().term() != LOG_TERM && isPending()) {
            stop();
        }
        return !failure.isDone();
    }

    private void stop() {
        failure.complete(RefusedStart.because("the members were restored in different ways",
                "this member's restore raises the revision at the first election, but too many"
                        + " others were restored by etcdutl, with --bump-revision, or not at all")
                .advise(ADVICE));
    }

    /// Completes with the reason to stop, if the other members were restored in another way.
    public CompletableFuture<Throwable> failure() {
        return failure;
    }
}
