package kv.store.watch;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import kv.store.watch.Watcher.Flag;

/// Sends the progress notifications of a compaction or a stop. A client resumes a watch after the
/// last revision that it was told. Without a notification, that revision would be compacted for a
/// key that rarely changes. Confined to the hub's event loop.
///
/// A notification is not queued for a slow client, so that client costs no memory per watcher. The
/// watcher keeps the flag [Flag#REPORT_DUE] until it is synced and its client is ready.
final class ProgressReports {

    /// The streams with due reports, each with the next watcher to look at.
    private final SequencedMap<WatchStream, Watcher> pending = new LinkedHashMap<>();
    /// Like `pending`, for the streams whose clients are not ready.
    private final Map<WatchStream, Watcher> blocked = new HashMap<>();

    /// Makes a report due for each watcher that receives reports.
    void markDue(WatcherTable table) {
        for (int slot = 0; slot < table.end(); slot++) {
            if (!table.inUse(slot)) {
                continue;
            }
            Watcher watcher = table.at(slot);
            if (watcher.has(Flag.REPORTS)) {
                watcher.set(Flag.REPORT_DUE, true);
                enqueue(watcher.stream());
            }
        }
    }

    /// Called when a watcher has caught up. The hub calls [#send] after each catch-up.
    void onSynced(Watcher watcher) {
        if (watcher.has(Flag.REPORT_DUE)) {
            enqueue(watcher.stream());
        }
    }

    private void enqueue(WatchStream stream) {
        blocked.remove(stream);
        pending.put(stream, stream.watchers().first());
    }

    void onClientReady(WatchStream stream) {
        Watcher next = blocked.remove(stream);
        if (next != null) {
            pending.put(stream, next);
            stream.hub().wake();
        }
    }

    void onClosed(WatchStream stream) {
        pending.remove(stream);
        blocked.remove(stream);
    }

    /// Sends due reports to the clients that are ready.
    ///
    /// @param maxWatchers the number of watchers to look at
    /// @return whether another call could send more reports at once
    boolean send(int maxWatchers) {
        for (int count = 0; count < maxWatchers && !pending.isEmpty(); count++) {
            Map.Entry<WatchStream, Watcher> first = pending.pollFirstEntry();
            Watcher next = visit(first.getKey(), first.getValue());
            if (next != null) {
                pending.putFirst(first.getKey(), next);
            }
        }
        return !pending.isEmpty();
    }

    /// Sends the report of one watcher, if that is due and possible.
    ///
    /// @return the stream's next watcher to look at; null if the stream is finished or blocked
    private Watcher visit(WatchStream stream, Watcher watcher) {
        if (watcher.gone()) {
            return stream.watchers().first();
        }
        if (watcher.has(Flag.REPORT_DUE) && watcher.state() == Watcher.State.SYNCED) {
            if (!stream.takesReport()) {
                blocked.put(stream, watcher);
                return null;
            }
            watcher.set(Flag.REPORT_DUE, false);
            stream.reportProgress(watcher);
        }
        return stream.watchers().after(watcher);
    }
}
