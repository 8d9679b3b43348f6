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
final class EntryQueue {

    private final Mailbox<List<Entry>> lists;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private Iterator<Entry> current = Collections.emptyIterator();
    /// The next entry, if it is known to add data; otherwise null.
    private Entry growing;

    EntryQueue(Wakeup wakeup) {
        lists = new Mailbox<>(wakeup);
    }

    void put(List<Entry> entries) {
        lists.put(entries);
    }

    boolean isEmpty() {
        return growing == null && !current.hasNext() && lists.isEmpty();
    }

    /// Registers a task that [#runIfEmpty] runs once no entry is queued. Called on kvd-apply.
    void whenEmpty(Runnable task) {
        tasks.add(task);
    }

    /// Runs the registered tasks while no entry is queued, and returns their number.
    int runIfEmpty() {
        int ran = 0;
        for (; !tasks.isEmpty() && isEmpty(); ran++) {
            tasks.remove().run();
        }
        return ran;
    }

    /// Removes and returns the next entry; null if there is none.
    Entry poll() {
        if (growing != null) {
            Entry next = growing;
            growing = null;
            return next;
        }
        while (!current.hasNext()) {
            List<Entry> next = lists.poll();
            if (next == null) {
                current = Collections.emptyIterator(); // releases the applied entries
                return null;
            }
            current = next.iterator();
        }
        return current.next();
    }

    /// Like [#poll], but null also if the next entry may add data.
    Entry pollUnlessGrowing() {
        if (growing != null) {
            return null;
        }
        Entry next = poll();
        if (next == null || !grows(next)) {
            return next;
        }
        growing = next;
        return null;
    }

    private static boolean grows(Entry entry) {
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
