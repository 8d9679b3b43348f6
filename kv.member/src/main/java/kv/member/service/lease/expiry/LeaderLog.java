package kv.member.service.lease.expiry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.PendingProposal;

/// Tracks the lease entries that the leader has appended but not yet applied, and the waiters for
/// their commit or apply. Confined to kvd-lease.
///
/// The lease loop polls while there are waiters, so that no other entry has to wake it.
final class LeaderLog {

    private final LeaderGate gate;
    /// The index of the last revocation of each lease, in the order of the log.
    private final SequencedMap<Long, Long> revocations = new LinkedHashMap<>();
    /// The waiters for the commit of a proposal that has no log index yet, by the proposal's
    /// request id.
    private final Map<Long, Waiter> unwritten = new LinkedHashMap<>();
    private final Queue<Wait> commits = new PriorityQueue<>(Comparator.comparingLong(Wait::index));
    private final Queue<Wait> applies = new PriorityQueue<>(Comparator.comparingLong(Wait::index));
    private long term;

    /// A callback that waits until a log entry is committed or applied.
    interface Waiter {

        /// Called when the awaited entry is committed or applied, whichever was requested.
        void done();

        /// Called instead if the awaited entry may never be committed or applied.
        void refused(KvException reason);
    }

    private record Wait(long index, Waiter waiter) {
    }

    LeaderLog(LeaderGate gate) {
        this.gate = gate;
    }

    /// Records an entry that this member has appended. A new term discards the revocations of
    /// earlier terms, whose entries may have been replaced.
    void appended(long entryTerm, long index, InternalRaftRequest command) {
        if (entryTerm != term) {
            term = entryTerm;
            revocations.clear();
        }
        if (command.hasLeaseRevoke()) {
            revocations.putLast(command.getLeaseRevoke().getID(), index);
        }
        Waiter waiter = unwritten.remove(command.getHeader().getID());
        if (waiter != null) {
            commits.add(new Wait(index, waiter));
        }
    }

    /// The log index of a revocation of this lease that may not be applied yet; 0 if there is none.
    /// Only apply decides whether the revocation ends the lease, because its caller may be missing
    /// the permission.
    long revocation(long leaseId) {
        return revocations.getOrDefault(leaseId, 0L);
    }

    /// Proposes a command, and waits until it is committed.
    void commit(long leaderTerm, Executor loop, InternalRaftRequest.Builder command,
            Waiter waiter) {
        var proposal = new Proposal();
        try {
            proposal.requestId = gate.propose(leaderTerm, loop, command, proposal);
            unwritten.put(proposal.requestId, waiter);
        } catch (KvException refusal) {
            loop.execute(() -> waiter.refused(refusal));
        }
    }

    /// Waits until an entry is applied, which may be now.
    void afterApply(long index, Waiter waiter) {
        if (index <= gate.appliedIndex()) {
            waiter.done();
        } else {
            applies.add(new Wait(index, waiter));
        }
    }

    /// Whether any waiter waits for the commit index or the applied index to advance.
    boolean awaited() {
        return !commits.isEmpty() || !applies.isEmpty();
    }

    /// Notifies the waiters whose entries are now committed or applied.
    ///
    /// @param commitIndex read before the term was last checked, so that the entries up to it are
    ///     still those that this member has appended
    /// @param appliedIndex also read before the term was last checked
    void advance(long commitIndex, long appliedIndex) {
        while (!revocations.isEmpty() && revocations.firstEntry().getValue() <= appliedIndex) {
            revocations.pollFirstEntry();
        }
        release(commits, commitIndex);
        release(applies, appliedIndex);
    }

    /// Refuses all waiters.
    void stop(KvException reason) {
        List<Waiter> all = new ArrayList<>(unwritten.values());
        unwritten.clear();
        for (Queue<Wait> waits : List.of(commits, applies)) {
            waits.forEach(wait -> all.add(wait.waiter()));
            waits.clear();
        }
        all.forEach(waiter -> waiter.refused(reason));
    }

    private static void release(Queue<Wait> waits, long index) {
        while (!waits.isEmpty() && waits.peek().index() <= index) {
            waits.remove().waiter().done();
        }
    }

    private final class Proposal implements PendingProposal.Waiter {

        private long requestId;

        @Override
        public void applied(Object result) {
            // the call has woken the loop, which finds the entry committed
        }

        @Override
        public void refused(KvException refusal) {
            Waiter waiter = unwritten.remove(requestId);
            if (waiter != null) {
                waiter.refused(refusal);
            }
        }
    }
}
