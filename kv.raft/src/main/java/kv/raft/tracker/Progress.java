package kv.raft.tracker;

import kv.raft.tracker.ProgressState.Probe;
import kv.raft.tracker.ProgressState.Refused;
import kv.raft.tracker.ProgressState.Replicate;
import kv.raft.tracker.ProgressState.Snapshot;

/// The replication progress of one member, as known by the leader. Confined to the raft thread.
///
/// - `0 <= match < next`: the member holds everything up to `match` durably; `next` is the next
///   entry to send.
/// - Probe: one message at a time; then `paused` until the member responds. While entries may be
///   under way, the message is empty.
/// - Replicate: entries between `match` and `next` are sent but not acknowledged.
/// - Snapshot: `next` is the index after the snapshot.
/// - Refused: the member has lost acknowledged entries, so its log ends below `match`. `match` does
///   not change.
///
/// ```
///   Probe ──accepted──► Replicate ──rejected, unreachable──► Probe
///     │                     │
///     └──entries are gone───┴──► Snapshot ──reported, or caught up──► Probe
///
///   Probe ──its log ends below the match──► Refused ──it does not──► Probe
/// ```
public final class Progress {

    /// An index above that of any log entry. Each request for the end of a member's log uses a new
    /// index above this one, so that the member's response can be matched to the request.
    private static final long LOSS_CHECKS = 1L << 62;

    private static final ProgressState PROBE = new Probe();
    private static final ProgressState REPLICATE = new Replicate();
    private static final ProgressState REFUSED = new Refused();

    private final long id;
    private final Inflights inflights;
    private ProgressState state = PROBE;
    private long match;
    private long next;
    private long sentCommit;
    private long readAcked;
    private long lossCheck = LOSS_CHECKS;
    private boolean checkingLoss;
    private boolean paused;
    private boolean recentActive;

    /// Creates the progress of a member whose log is unknown.
    ///
    /// @param next the next entry to send
    /// @param window empty window for the member's unacknowledged messages
    public Progress(long id, long next, Inflights window) {
        this.id = id;
        this.next = next;
        this.inflights = window;
    }

    public long id() {
        return id;
    }

    public ProgressState state() {
        return state;
    }

    public long match() {
        return match;
    }

    /// The acknowledged index that counts towards a quorum. It is 0 while the leader checks whether
    /// the member has lost acknowledged entries.
    public long countedMatch() {
        return checkingLoss ? 0 : match;
    }

    public long next() {
        return next;
    }

    public Inflights inflights() {
        return inflights;
    }

    /// Whether the member has responded since the leader last checked its quorum.
    public boolean isRecentActive() {
        return recentActive;
    }

    /// Sets whether the member has responded since the last quorum check. A refused member never
    /// counts as active.
    public void recentActive(boolean active) {
        this.recentActive = active && !isRefused();
    }

    /// The number of the newest read-index request that the member has confirmed by a heartbeat
    /// response.
    public long readAcked() {
        return readAcked;
    }

    /// Called when the member has confirmed the read-index request `sequence` and all earlier ones.
    public void ackRead(long sequence) {
        readAcked = Math.max(readAcked, sequence);
    }

    public boolean isReplicating() {
        return state instanceof Replicate;
    }

    public boolean isProbing() {
        return state instanceof Probe;
    }

    public boolean isReceivingSnapshot() {
        return state instanceof Snapshot;
    }

    public boolean isRefused() {
        return state instanceof Refused;
    }

    /// Whether nothing may be sent until the member responds.
    public boolean isPaused() {
        return paused || state instanceof Snapshot || state instanceof Refused;
    }

    /// Allows another message, because the member has responded.
    public void resume() {
        paused = false;
    }

    /// Sends nothing more until the member responds.
    public void pause() {
        paused = true;
    }

    /// Whether no more entries may be under way. A probed member's window holds one message.
    public boolean isWindowFull() {
        return isProbing() ? inflights.count() > 0 : inflights.isFull();
    }

    /// Whether the member should get this commit index: it was not sent yet, and the member can
    /// commit more entries with it.
    public boolean canLearnCommit(long commit) {
        return commit > sentCommit && sentCommit < next - 1;
    }

    /// Called after an append was sent.
    public void sent(int entries, long bytes, long commit) {
        sentCommit = Math.max(sentCommit, commit);
        if (entries > 0) {
            inflights.add(next + entries - 1, bytes);
        }
        if (isReplicating()) {
            next += entries;
        }
        paused = !isReplicating() || inflights.isFull();
    }

    /// Called when the member has acknowledged everything up to `index`. Returns whether `match`
    /// has changed.
    public boolean acknowledge(long index) {
        if (index > match || index == match && !isRefused()) {
            checkingLoss = false;
        }
        if (index <= match) {
            return false;
        }
        match = index;
        next = Math.max(next, index + 1);
        paused = false;
        return true;
    }

    /// Called when the member has rejected the entry after `rejected` and reported that its log can
    /// match up to `hint` at most. Returns false for an outdated response, which has no effect.
    public boolean retreat(long rejected, long hint) {
        if (isReplicating()) {
            if (rejected <= match) {
                return false;
            }
            next = match + 1;
        } else {
            if (rejected != next - 1) {
                return false;
            }
            next = Math.max(Math.min(rejected, hint + 1), match + 1);
            paused = false;
            inflights.clear();
        }
        sentCommit = Math.min(sentCommit, next - 1);
        return true;
    }

    /// Starts to check whether the member has lost acknowledged entries. A response says that its
    /// log ends below `match`, but that response may be a delayed one from before the
    /// acknowledgement. Returns an index that no log reaches and that was never used before; the
    /// member's rejection of it is certainly new, and contains the end of its log.
    public long startLossCheck() {
        if (!checkingLoss) {
            checkingLoss = true;
            lossCheck++;
        }
        paused = true;
        return lossCheck;
    }

    /// Whether a rejection of this index is a response to a check of [#startLossCheck()], the
    /// current one or an earlier one.
    public static boolean isLossCheck(long rejected) {
        return rejected > LOSS_CHECKS;
    }

    /// Whether a rejection of this index is the response to the current check of
    /// [#startLossCheck()].
    public boolean answersLossCheck(long rejected) {
        return checkingLoss && rejected == lossCheck;
    }

    /// Called when a loss check has found that the member's log reaches `match`, so that nothing is
    /// lost. Probes whether the log still matches there.
    public void passLossCheck() {
        checkingLoss = false;
        if (!isReceivingSnapshot()) {
            becomeProbe();
        }
    }

    /// Called when a loss check has found that the member has lost acknowledged entries. Returns
    /// false if that was known before.
    public boolean refuse() {
        if (isRefused()) {
            return false;
        }
        enter(REFUSED);
        recentActive = false;
        return true;
    }

    /// Starts to probe after the last acknowledged entry, or after the snapshot if one was sent.
    public void becomeProbe() {
        long from = state instanceof Snapshot snapshot ? snapshot.index() : 0;
        enter(PROBE);
        next = Math.max(match, from) + 1;
        sentCommit = Math.min(sentCommit, next - 1);
    }

    /// Called when a message may have been lost. Starts to probe after the last entry that was
    /// sent, because the entries may still arrive.
    public void suspectLoss() {
        state = PROBE;
        paused = false;
    }

    /// Called when a snapshot did not arrive. Starts to probe after the last acknowledged entry.
    public void abandonSnapshot() {
        enter(PROBE);
        next = match + 1;
        sentCommit = Math.min(sentCommit, match);
    }

    /// Starts to stream entries without waiting for responses, from the first entry that is not
    /// acknowledged.
    public void becomeReplicate() {
        enter(REPLICATE);
        next = match + 1;
    }

    /// Sends nothing until the snapshot at `index` has arrived.
    public void becomeSnapshot(long index) {
        enter(new Snapshot(index));
        next = index + 1;
        sentCommit = index;
    }

    private void enter(ProgressState entered) {
        state = entered;
        paused = false;
        inflights.clear();
    }
}
