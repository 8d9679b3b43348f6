package kv.store.watch;

import kv.store.range.Interval;
import kv.store.watch.event.PrevValues;
import kv.store.watch.event.Selection;

/// One watcher of a stream: its keys and its next revision. Confined to its hub's event loop.
///
/// A synced watcher is in the hub's index and has received everything up to the hub's revision. For
/// a watcher that is behind, only the next revision is stored.
///
/// The object only refers to a row of the [WatcherTable], and is created when it is needed. It may
/// outlive the row, for example in a queued response. Then the watcher is [#gone]: it ignores
/// changes, and only its stream and id are still valid.
///
/// @param generation distinguishes the watchers that have the slot one after the other
record Watcher(WatcherTable table, int slot, int generation, WatchStream stream, long id) {

    private static final State[] STATES = State.values();
    /// The state is in the lowest bits, below the flags.
    private static final int STATE_BITS = 3;
    private static final int STATE_MASK = (1 << STATE_BITS) - 1;

    /// The state of a watcher.
    enum State {
        /// The watcher is in the hub's index and receives each batch when it is published.
        SYNCED,
        /// The watcher has missed events and is queued in its stream until it can catch up.
        BEHIND,
        /// The watcher belongs to a pass that reads the missed events.
        CATCHING_UP,
        /// The server has canceled the watcher. Its id stays in use until the client cancels it
        /// too.
        CANCELED,
        /// The client has canceled the watcher, or its stream has ended.
        GONE
    }

    /// What is true or false for a watcher. The first six are its [WatchOptions].
    enum Flag {
        PUTS, DELETIONS, PREV_KV, PROGRESS, FRAGMENT, REPORTS,
        /// It is still to get the report of a compaction or a stop, see [ProgressReports].
        REPORT_DUE,
        /// Its last event or report had the revision before [#next], so a report would add nothing.
        CLIENT_KNOWS_NEXT,
        /// It has received events since the last time for progress notifications.
        ACTIVE,
        /// It needs previous key-value pairs that are left to a scan.
        FROM_DISK,
        /// It must catch up separately, because the events of its group were too large.
        ALONE,
        /// See [#holdHistory].
        HOLDS_HISTORY;

        private int bit(boolean set) {
            return set ? 1 << STATE_BITS + ordinal() : 0;
        }
    }

    /// Fills a new row. The watcher is behind until the hub places it.
    void initialize(WatchOptions options, long next) {
        table.keys.add(slot, options.interval());
        table.startRevisions.set(slot, options.startRevision());
        table.nextRevisions.set(slot, next);
        table.bits.set(slot, State.BEHIND.ordinal() | Flag.PUTS.bit(options.puts())
                | Flag.DELETIONS.bit(options.deletions()) | Flag.PREV_KV.bit(options.prevKv())
                | Flag.PROGRESS.bit(options.progress()) | Flag.FRAGMENT.bit(options.fragment())
                | Flag.REPORTS.bit(options.reports()));
    }

    boolean gone() {
        return !table.contains(this);
    }

    Interval interval() {
        return table.keys.interval(slot);
    }

    /// See [WatchOptions#startRevision].
    long startRevision() {
        return table.startRevisions.get(slot);
    }

    State state() {
        return gone() ? State.GONE : STATES[table.bits.get(slot) & STATE_MASK];
    }

    void enter(State state) {
        setBits(STATE_MASK, state.ordinal());
    }

    boolean has(Flag flag) {
        return (table.bits.get(slot) & flag.bit(true)) != 0;
    }

    void set(Flag flag, boolean value) {
        setBits(flag.bit(true), flag.bit(value));
    }

    private void setBits(int mask, int values) {
        int bits = table.bits.get(slot);
        if ((bits & mask) != values && !gone()) {
            table.bits.set(slot, bits & ~mask | values);
        }
    }

    /// The first revision whose events the watcher has not received. For a synced watcher this is a
    /// lower bound.
    long next() {
        return table.nextRevisions.get(slot);
    }

    void skipTo(long revision) {
        moveTo(Math.max(next(), revision));
    }

    /// Called when queued events were dropped. The watcher continues from `revision`, the first
    /// dropped one.
    void returnTo(long revision) {
        moveTo(Math.min(next(), revision));
    }

    private void moveTo(long revision) {
        if (gone() || revision == next()) {
            return;
        }
        set(Flag.CLIENT_KNOWS_NEXT, false);
        if (has(Flag.HOLDS_HISTORY)) {
            table.held.remove(next());
            table.held.add(revision);
        }
        table.nextRevisions.set(slot, revision);
    }

    /// Sets whether the removal of compacted history waits for this watcher. It does from when the
    /// watcher falls behind until it has caught up, or its client has proved to be slow.
    void holdHistory(boolean holds) {
        if (gone() || has(Flag.HOLDS_HISTORY) == holds) {
            return;
        }
        set(Flag.HOLDS_HISTORY, holds);
        if (holds) {
            table.held.add(next());
        } else {
            table.held.remove(next());
        }
    }

    /// Whether the watcher has received no events since the last call of this method.
    boolean takeQuiet() {
        boolean quiet = !has(Flag.ACTIVE);
        set(Flag.ACTIVE, false);
        return quiet;
    }

    /// Sends the watcher's events of a batch. If the stream's queue is full, the client has lost
    /// the right, or a previous key-value pair is left to a scan, the watcher falls behind instead.
    ///
    /// @param events the events in the watcher's range
    /// @param prevs the previous key-value pairs of the events
    /// @param headers encodes the headers of the responses
    void offer(Selection events, PrevValues prevs, EncodedHeaders headers) {
        Selection mine = events.since(next());
        if (!has(Flag.PUTS) || !has(Flag.DELETIONS)) {
            mine = mine.only(has(Flag.PUTS), has(Flag.DELETIONS));
        }
        if (!mine.isEmpty()) {
            boolean room = stream.hasRoom() && stream.access().mayReceive(this);
            mine = room && has(Flag.PREV_KV) ? mine.with(prevs, stream.freeQueueBytes()) : mine;
            if (!room || mine == null) {
                set(Flag.FROM_DISK, room);
                skipTo(events.batch().firstRevision());
                stream.hub().fallBehind(this);
                return;
            }
            set(Flag.ACTIVE, true);
            long unsent = stream.send(this, mine, headers);
            if (unsent != 0) {
                skipTo(unsent);
                stream.hub().fallBehind(this);
                return;
            }
            skipTo(mine.lastRevision() + 1);
            set(Flag.CLIENT_KNOWS_NEXT, true);
        }
        set(Flag.FROM_DISK, false);
        skipTo(events.batch().lastRevision() + 1);
    }
}
