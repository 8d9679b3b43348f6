package kv.member.consensus.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.CommandPayload;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;
import kv.raft.model.Entry;

/// Committed entries that wait for kvd-apply. Any thread adds batches of entries; kvd-apply takes
/// one entry at a time.
final class ApplyQueue {

    private final Mailbox<List<Entry>> batches;
    private final ArrayDeque<Runnable> whenEmptyTasks = new ArrayDeque<>();
    private Iterator<Entry> currentBatch = Collections.emptyIterator();
    /// The next entry, if it is known to add data; otherwise null.
    private Entry nextDataAddingEntry;
    private final ApplyPace pace = new ApplyPace();
    private volatile long queuedIndex;

    ApplyQueue(Wakeup wakeup) {
        batches = new Mailbox<>(wakeup);
    }

    void put(List<Entry> entries) {
        if (!entries.isEmpty()) {
            queuedIndex = entries.getLast().index();
            batches.put(entries);
        }
    }

    /// Called after a turn that has applied entries.
    void onTurnEnd(long appliedIndex, long nowNs) {
        pace.onTurnEnd(appliedIndex, queuedIndex, nowNs);
    }

    /// See [ApplyPace#waitNs].
    long waitNs(long entryCount) {
        return pace.waitNs(entryCount);
    }

    boolean isEmpty() {
        return nextDataAddingEntry == null && !currentBatch.hasNext() && batches.isEmpty();
    }

    /// Registers a task that [#runIfEmpty] runs once no entry is queued. Called on kvd-apply.
    void whenEmpty(Runnable task) {
        whenEmptyTasks.add(task);
    }

    /// Runs the registered tasks while no entry is queued, and returns their number.
    int runIfEmpty() {
        int ran = 0;
        for (; !whenEmptyTasks.isEmpty() && isEmpty(); ran++) {
            whenEmptyTasks.remove().run();
        }
        return ran;
    }

    /// Removes and returns the next entry; null if there is none.
    Entry poll() {
        if (nextDataAddingEntry != null) {
            Entry next = nextDataAddingEntry;
            nextDataAddingEntry = null;
            return next;
        }
        while (!currentBatch.hasNext()) {
            List<Entry> next = batches.poll();
            if (next == null) {
                currentBatch = Collections.emptyIterator(); // releases the applied entries
                return null;
            }
            currentBatch = next.iterator();
        }
        return currentBatch.next();
    }

    /// Like [#poll], but null also if the next entry may add data.
    Entry pollUnlessAddsData() {
        if (nextDataAddingEntry != null) {
            return null;
        }
        Entry next = poll();
        if (next == null || !addsData(next)) {
            return next;
        }
        nextDataAddingEntry = next;
        return null;
    }

    private static boolean addsData(Entry entry) {
        if (entry.kind().changesMembership()
                || !(entry.payload() instanceof CommandPayload payload)) {
            return false;
        }
        try {
            InternalRaftRequest command = payload.request();
            return CommandKind.of(command).alarmPolicy().growthBytes(command) > 0;
        } catch (InvalidProtocolBufferException notApplied) {
            return false; // the apply loop skips or reports the invalid entry
        }
    }
}
