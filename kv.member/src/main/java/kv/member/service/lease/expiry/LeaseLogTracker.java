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
final class LeaseLogTracker {

    private final LeaderGate gate;
    /// The index of the last revocation of each lease, in the order of the log.
    private final SequencedMap<Long, Long> revocationIndexes = new LinkedHashMap<>();
    /// The waiters for the commit of a proposal that has no log index yet, by the proposal's
    /// request id.
    private final Map<Long, Waiter> waitersByRequestId = new LinkedHashMap<>();
    private final Queue<Wait> commitWaits =
            new PriorityQueue<>(Comparator.comparingLong(Wait::index));
    private final Queue<Wait> applyWaits =
            new PriorityQueue<>(Comparator.comparingLong(Wait::index));
    private long term;

    /// A callback that waits until a log entry is committed or applied.
    interface Waiter {

        /// Called when the awaited entry is committed or applied, whichever was requested.
        void onIndexReached();

        /// Called instead if the awaited entry may never be committed or applied.
        void refused(KvException reason);
    }

    private record Wait(long index, Waiter waiter) {
    }

    LeaseLogTracker(LeaderGate gate) {
        this.gate = gate;
    }

    /// Records an entry that this member has appended. A new term discards the revocations of
    /// earlier terms, whose entries may have been replaced.
    void onAppend(long entryTerm, long index, InternalRaftRequest command) {
        if (entryTerm != term) {
            term = entryTerm;
            revocationIndexes.clear();
        }
        if (command.hasLeaseRevoke()) {
            revocationIndexes.putLast(command.getLeaseRevoke().getID(), index);
        }
        Waiter waiter = waitersByRequestId.remove(command.getHeader().getID());
        if (waiter != null) {
            commitWaits.add(new Wait(index, waiter));
        }
    }

    /// The log index of a revocation of this lease that may not be applied yet; 0 if there is none.
    /// Only apply decides whether the revocation ends the lease, because its caller may be missing
    /// the permission.
    long pendingRevocationIndex(long leaseId) {
        return revocationIndexes.getOrDefault(leaseId, 0L);
    }

    /// Proposes a command, and waits until it is committed.
    void proposeAndAwaitCommit(long leaderTerm, Executor loop, InternalRaftRequest.Builder command,
            Waiter waiter) {
        var proposal = new Proposal();
        try {
            proposal.requestId = gate.propose(leaderTerm, loop, command, proposal);
            waitersByRequestId.put(proposal.requestId, waiter);
        } catch (KvException refusal) {
            loop.execute(() -> waiter.refused(refusal));
        }
    }

    /// Waits until an entry is applied, which may be now.
    void afterApply(long index, Waiter waiter) {
        if (index <= gate.appliedIndex()) {
            waiter.onIndexReached();
        } else {
            applyWaits.add(new Wait(index, waiter));
        }
    }

    /// Whether any waiter waits for the commit index or the applied index to advance.
    boolean hasIndexWaiters() {
        return !commitWaits.isEmpty() || !applyWaits.isEmpty();
    }

    /// Notifies the waiters whose entries are now committed or applied.
    ///
    /// @param commitIndex read before the term was last checked, so that the entries up to it are
    ///     still those that this member has appended
    /// @param appliedIndex also read before the term was last checked
    void advance(long commitIndex, long appliedIndex) {
        while (!revocationIndexes.isEmpty()
                && revocationIndexes.firstEntry().getValue() <= appliedIndex) {
            revocationIndexes.pollFirstEntry();
        }
        release(commitWaits, commitIndex);
        release(applyWaits, appliedIndex);
    }

    /// Refuses all waiters.
    void refuseAll(KvException reason) {
        List<Waiter> all = new ArrayList<>(waitersByRequestId.values());
        waitersByRequestId.clear();
        for (Queue<Wait> waits : List.of(commitWaits, applyWaits)) {
            waits.forEach(wait -> all.add(wait.waiter()));
            waits.clear();
        }
        all.forEach(waiter -> waiter.refused(reason));
    }

    private static void release(Queue<Wait> waits, long index) {
        while (!waits.isEmpty() && waits.peek().index() <= index) {
            waits.remove().waiter().onIndexReached();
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
            Waiter waiter = waitersByRequestId.remove(requestId);
            if (waiter != null) {
                waiter.refused(refusal);
            }
        }
    }
}
