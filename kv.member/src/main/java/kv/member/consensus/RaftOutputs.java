package kv.member.consensus;

import java.util.List;
import kv.api.ErrorCode;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.transport.peer.TermProposalResult;

/// Receives the output of the Raft node from [RaftLoop]. Called on kvd-raft; the methods only
/// enqueue the work for other threads.
public interface RaftOutputs {

    /// Writes to the log, in the order of the calls. The completion is reported with
    /// [RaftEvent.Persisted].
    void write(Ready.Persist write);

    /// Writes the commit index to the log and syncs it. The completion is reported with
    /// [RaftEvent.CommitDurable].
    void syncCommit(HardState state);

    /// Applies entries, in the order of the calls. The progress is reported with
    /// [RaftEvent.Applied].
    void apply(List<Entry> committed);

    /// Runs the reads of a batch when the published view contains the batch's index.
    void confirmed(ReadBatch batch);

    /// Records in the log that all entries up to `at` are durable in the storage engine, and
    /// deletes segments that are no longer needed.
    ///
    /// @param releaseBelow index of the newest entry that is no longer needed
    void mark(SnapshotMeta at, long releaseBelow);

    /// Installs a snapshot in the state machine, after all entries that were passed to
    /// [#apply(List)]. On disk, the log already begins after the snapshot. The completion is
    /// reported with [RaftEvent.Installed].
    void install(SnapshotMeta snapshot);

    /// Discards a received snapshot that the node did not accept.
    void ignore(SnapshotMeta snapshot);

    /// Reads entries from the log segments. The result is reported with [RaftEvent.Loaded].
    void load(LogTail.Missing missing);

    /// Sends messages to other members. Messages may get lost.
    void send(List<Message> messages);

    /// Sends commands to the leader, if the present connection to it takes them for one term. They
    /// may get lost.
    TermProposalResult forward(TermProposal proposal);

    /// Logs that this leader sends nothing more to a member, because the member has lost entries
    /// that it had acknowledged.
    void refused(Ready.LogLoss loss);

    /// Whether another member can be reached now. If not, messages to it are lost.
    boolean reaches(long id);

    /// Whether the storage engine is so far behind that large entries would soon stop kvd-apply.
    boolean engineBehind();

    /// The time of one round trip to the leader or to a majority, whichever is longer, and of one
    /// sync of the log. It does not include waits in queues.
    long delayNs(long leader);

    /// Chooses the error for a proposal that has timed out.
    ///
    /// @param startNs the time at which the proposal was made, from the member's clock
    ErrorCode timeout(long startNs);
}
