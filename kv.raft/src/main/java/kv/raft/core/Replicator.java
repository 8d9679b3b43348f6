package kv.raft.core;

import java.util.List;
import java.util.function.Consumer;
import kv.raft.model.Context;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.LogStorage;
import kv.raft.model.LogStorage.Compacted;
import kv.raft.model.LogStorage.Loaded;
import kv.raft.model.LogStorage.NotLoaded;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.Ready.LogLoss;
import kv.raft.model.SnapshotMeta;
import kv.raft.tracker.Progress;
import kv.raft.tracker.ProgressState.Probe;
import kv.raft.tracker.ProgressState.Refused;
import kv.raft.tracker.ProgressState.Replicate;
import kv.raft.tracker.ProgressState.Snapshot;
import kv.raft.tracker.ProgressTracker;

/// The leader's side of log replication (Raft §5.3): decides what to send to each member, and
/// processes the responses. Created for each term in which a member leads. Confined to the raft
/// thread.
final class Replicator {

    private final Raft raft;
    private final RaftLog log;
    private final ProgressTracker tracker;
    private final Consumer<Progress> sendNews = this::sendNews;

    Replicator(Raft raft) {
        this.raft = raft;
        this.log = raft.log();
        this.tracker = new ProgressTracker(raft.config().limits());
    }

    ProgressTracker tracker() {
        return tracker;
    }

    /// Sends missing entries and a newer commit index to every other member.
    void broadcast() {
        tracker.forEach(sendNews);
    }

    /// Sends missing entries and a newer commit index to one member.
    void sendNews(Progress progress) {
        if (progress.id() == raft.id()) {
            return;
        }
        if (progress.canLearnCommit(log.commit())) {
            send(progress, true);
        }
        sendEntries(progress);
    }

    /// Sends entries to one member until its window is full.
    void sendEntries(Progress progress) {
        boolean more = true;
        while (more) {
            more = send(progress, false);
        }
    }

    /// Sends an append to one member, even without entries, to find out where its log matches.
    void probe(Progress progress) {
        send(progress, true);
    }

    /// The heartbeat contains a commit index only while the member is replicating. A member that
    /// has lost its log could not commit the entries that it had acknowledged, and would have to
    /// stop.
    void sendHeartbeat(Progress progress, Context context) {
        if (progress.id() != raft.id()) {
            long commit = progress.isReplicating()
                    ? Math.min(progress.match(), log.commit()) : 0;
            raft.output().send(new Heartbeat(
                    progress.id(), raft.id(), raft.term(), commit, context));
        }
    }

    /// Sends one append to a member if flow control allows it. Returns whether it was sent.
    private boolean send(Progress progress, boolean evenIfEmpty) {
        if (progress.isPaused()) {
            return false;
        }
        long prevIndex = progress.next() - 1;
        long prevTerm = log.term(prevIndex);
        if (prevTerm == LogStorage.UNKNOWN_TERM) {
            return sendSnapshot(progress);
        }
        boolean hasEntries = prevIndex < log.lastIndex() && !progress.isWindowFull();
        if (!hasEntries) {
            return evenIfEmpty && sendAppend(progress, prevTerm, List.of());
        }
        return switch (log.entries(progress.next(), raft.config().limits().messageBytes())) {
            case Loaded loaded -> sendAppend(progress, prevTerm, loaded.entries());
            case NotLoaded loaded -> false;
            case Compacted compacted -> sendSnapshot(progress);
        };
    }

    private boolean sendAppend(Progress progress, long prevTerm, List<Entry> entries) {
        EntryId prev = new EntryId(prevTerm, progress.next() - 1);
        raft.output().send(new Append(
                progress.id(), raft.id(), raft.term(), prev, entries, log.commit()));
        progress.sent(entries.size(), sizeBytes(entries), log.commit());
        return true;
    }

    private static long sizeBytes(List<Entry> entries) {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).sizeBytes();
        }
        return bytes;
    }

    /// Asks a member for the end of its log. The request names an index that no log reaches and
    /// that was never used before, so the member must reject it, and a delayed rejection of an
    /// earlier message cannot be mistaken for the response.
    void askForEnd(Progress progress) {
        raft.output().send(new Append(progress.id(), raft.id(), raft.term(),
                new EntryId(raft.term(), progress.startLossCheck()), List.of(), 0));
    }

    /// Sends a snapshot if the member has responded recently. Others are probably down and could
    /// not receive it.
    private boolean sendSnapshot(Progress progress) {
        SnapshotMeta meta = log.snapshot();
        if (!progress.isRecentActive() || meta.isNone()) {
            return false;
        }
        progress.becomeSnapshot(meta.index());
        raft.output().send(new InstallSnapshot(progress.id(), raft.id(), raft.term(), meta));
        return true;
    }

    /// A member rejected an append: go back to an index where both logs may match (thesis §3.3).
    /// Both sides skip whole terms, so this takes few round trips.
    ///
    /// ```
    ///   leader     1 3 3 3 5 5 5       refused at 6, "my newest is 4, of term 2":
    ///   follower   1 2 2 2             no entry of the leader above index 1 has a term <= 2
    /// ```
    void refused(Progress progress, AppendResponse response) {
        EntryId hint = response.hint();
        if (Progress.isLossCheck(response.index())) {
            finishLossCheck(progress, response);
            return;
        }
        long meeting = hint.term() > 0
                ? log.newestUpTo(hint.index(), hint.term()).index() : hint.index();
        if (!progress.retreat(response.index(), meeting)) {
            return;
        }
        if (progress.isReplicating()) {
            progress.becomeProbe();
        }
        if (progress.isProbing() && hint.index() < progress.match()) {
            askForEnd(progress);
        } else {
            probe(progress);
        }
    }

    /// Processes the response to [#askForEnd(Progress)]: checks whether the member still has all
    /// the entries that it had acknowledged.
    private void finishLossCheck(Progress progress, AppendResponse response) {
        if (!progress.answersLossCheck(response.index())) {
            return;
        }
        long last = response.hint().index();
        if (last < progress.match()) {
            if (progress.refuse()) {
                raft.output().report(new LogLoss(progress.id(), progress.match(), last));
            }
        } else {
            progress.passLossCheck();
            probe(progress);
        }
    }

    /// Called when a member has acknowledged all entries up to `index`. Returns whether the member
    /// had not acknowledged them before.
    boolean accepted(Progress progress, long index) {
        boolean news = progress.acknowledge(index);
        if (!news && !(progress.isProbing() && progress.match() == index)) {
            return false;
        }
        switch (progress.state()) {
            case Probe probe -> resumeAfterProbe(progress);
            case Refused refused -> progress.becomeReplicate();
            case Replicate replicate -> progress.inflights().freeTo(index);
            case Snapshot snapshot -> resumeAfterSnapshot(progress);
        }
        return true;
    }

    /// The acknowledgement of an earlier message ends no probe: the entries after it would be sent
    /// again, although they may be under way.
    private static void resumeAfterProbe(Progress progress) {
        if (progress.match() + 1 == progress.next()) {
            progress.becomeReplicate();
        }
    }

    /// Resumes sending entries when the leader's log contains the next entry for the member, even
    /// if the member has installed a different snapshot from the one being sent.
    private void resumeAfterSnapshot(Progress progress) {
        if (progress.match() + 1 >= log.firstIndex()) {
            progress.becomeReplicate();
        }
    }

    /// Commits the entries that a quorum holds, if the newest of them is of this term (Raft
    /// §5.4.2). Returns whether the commit index has changed.
    boolean maybeCommit() {
        long index = tracker.committedIndex();
        return index > log.commit() && log.term(index) == raft.term() && log.commitTo(index);
    }
}
