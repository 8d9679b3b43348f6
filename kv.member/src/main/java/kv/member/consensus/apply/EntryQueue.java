package kv.member.consensus.apply;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;
import kv.raft.model.Entry;

/// Committed entries that wait for kvd-apply. Any thread adds lists of them; kvd-apply takes one at
/// a time.
final class EntryQueue {

    private final Mailbox<List<Entry>> lists;
    private Iterator<Entry> current = Collections.emptyIterator();

    EntryQueue(Wakeup wakeup) {
        lists = new Mailbox<>(wakeup);
    }

    void put(List<Entry> entries) {
        lists.put(entries);
    }

    boolean isEmpty() {
        return !current.hasNext() && lists.isEmpty();
    }

    /// Removes and returns the next entry; null if there is none.
    Entry poll() {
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
}
