package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.List;
import kv.raft.model.Entry;
import kv.raft.model.HardState;

/// Passes committed entries to the state machine, in order. Confined to kvd-raft.
///
/// A change of membership, and everything after it, waits until the commit index on disk covers the
/// change. Otherwise a member that has crashed could start with the old membership, in which it
/// needs the vote of a removed member that no longer exists.
final class CommittedEntries {

    private final RaftOutputs outputs;
    private final ArrayDeque<List<Entry>> held = new ArrayDeque<>();
    private long durableCommit;

    /// @param outputs receives the entries
    /// @param durableCommit the commit index in the log on disk
    CommittedEntries(RaftOutputs outputs, long durableCommit) {
        this.outputs = outputs;
        this.durableCommit = durableCommit;
    }

    /// Adds committed entries.
    ///
    /// @param state the hard state, which contains the commit index
    void add(List<Entry> committed, HardState state) {
        if (committed.isEmpty()) {
            return;
        }
        boolean mayPass = newestChange(committed) <= durableCommit;
        if (mayPass && held.isEmpty()) {
            outputs.apply(committed);
            return;
        }
        held.add(committed);
        if (!mayPass) {
            outputs.syncCommit(state);
        }
    }

    /// Called when the commit index `commit` is durable.
    void durable(long commit) {
        durableCommit = Math.max(durableCommit, commit);
        while (!held.isEmpty() && newestChange(held.peek()) <= durableCommit) {
            outputs.apply(held.poll());
        }
    }

    /// Log index of the newest change of membership among the entries; 0 if there is none.
    private static long newestChange(List<Entry> entries) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).kind().changesMembership()) {
                return entries.get(i).index();
            }
        }
        return 0;
    }
}
