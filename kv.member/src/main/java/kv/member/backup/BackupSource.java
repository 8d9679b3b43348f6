package kv.member.backup;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.member.backup.archive.PieceOrigin;
import kv.member.cluster.Membership;
import kv.member.upkeep.KnownDataVerdicts;
import kv.store.mvcc.ReadView;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.EncodedEntry;

/// What the backup needs of its member. No method blocks; futures complete on any thread.
public interface BackupSource {

    /// The term in which this member leads and has applied an entry; 0 if there is none.
    long leadingTerm();

    /// The newest applied state.
    ReadView view();

    /// The index of the newest durable entry in the local log. A quorum may have committed later
    /// ones.
    long durableIndex();

    /// This member's identity and settings, for the headers of pieces.
    PieceOrigin origin();

    /// Completes when the view has all entries that were committed before the call.
    CompletableFuture<Void> catchUp();

    /// Reads one or more consecutive log entries; none if the log no longer has the entry at
    /// `from`.
    ///
    /// @param to the index after the last entry to read
    CompletableFuture<List<EncodedEntry>> readEntries(long from, long to, long maxBytes);

    /// Asks the other members whether the local data differs from that of most of them. If there is
    /// nothing to compare, an earlier contradiction still counts.
    CompletableFuture<Boolean> checkDataDiffers();

    /// Which members are contradicted or trusted, as of the latest comparison of their data.
    KnownDataVerdicts verdicts();

    /// The present and the removed members of the cluster.
    Membership membership();

    /// Takes a snapshot of the newest state. The caller closes it.
    CompletableFuture<StateSnapshot> snapshot();
}
