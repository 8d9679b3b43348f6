package kv.member.offline;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.spi.storage.StorageEngine;
import kv.member.consensus.RecoveredLog;
import kv.raft.model.EntryKind;
import kv.raft.model.InvariantError;
import kv.store.file.StoreRefusal;
import kv.store.mvcc.MvccOptions;
import kv.store.rows.UnfinishedRevision;
import kv.store.wal.EncodedEntry;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;

/// The state that a stopped member has reached: its engine with the committed entries of its log.
///
/// The commit index is written after the entries, so after a crash it can be behind what was
/// acknowledged. An entry beyond it counts if this member was the only voter, because writing it
/// then committed it. Whether other such entries were committed is unknown.
///
/// @param rows all rows of the state; nothing may be committed to it. Valid while the engine is
///     open
/// @param enginePosition position of the newest entry in the engine itself
/// @param log what is readable of the log
/// @param undecidedEntries the readable entries after the state, whose outcome is unknown
public record StoppedMemberState(StorageEngine rows, WalPosition enginePosition, SalvagedLog log,
        List<EncodedEntry> undecidedEntries) {

    public StoppedMemberState {
        undecidedEntries = List.copyOf(undecidedEntries);
    }

    /// Reads the log and applies it, as far as it is readable; see [#describeLostEntries()].
    ///
    /// @param engine the member's engine, which is only read
    /// @param uncommitted whether the entries of unknown outcome are applied too
    /// @throws kv.api.spi.storage.StorageException if the engine is damaged
    /// @throws StoreRefusal if this version cannot apply an entry
    public static StoppedMemberState read(
            StorageEngine engine, WalDirectory directory, boolean uncommitted) {
        WalPosition stored = RecoveredLog.appliedTo(engine);
        SalvagedLog log = SalvagedLog.read(directory, stored);
        if (log.tail().entries().isEmpty() && !UnfinishedRevision.isIn(engine)) {
            return new StoppedMemberState(engine, stored, log, List.of());
        }
        try {
            return EngineReplay.runOnLargeStack(() -> replay(engine, log, uncommitted));
        } catch (InvariantError entry) {
            throw new StoreRefusal(directory.path(), "has an entry that this version cannot apply ("
                    + entry.getMessage() + ")",
                    "use the release of kvd that wrote it, or the data of another member.");
        }
    }

    private static StoppedMemberState replay(StorageEngine engine, SalvagedLog log,
            boolean uncommitted) {
        OverlayEngine rows = new OverlayEngine(engine);
        LogReplay replay = new LogReplay(rows, MvccOptions.defaults());
        WalPosition stored = RecoveredLog.appliedTo(engine);
        List<EncodedEntry> entries = log.tail().entries();
        int done = uncommitted ? entries.size()
                : Math.clamp(log.tail().commitIndex() - stored.index(), 0, entries.size());
        replay.apply(entries.subList(0, done));
        long self = ids(log).map(Metadata::getNodeID).orElse(0L);
        while (done < entries.size() && replay.isSoleVoter(self)) {
            int end = endOfNextConfChange(entries, done);
            replay.apply(entries.subList(done, end));
            done = end;
        }
        return new StoppedMemberState(rows, stored, log, entries.subList(done, entries.size()));
    }

    /// The list position after the next membership change, or the end of the list.
    private static int endOfNextConfChange(List<EncodedEntry> entries, int from) {
        return IntStream.range(from, entries.size())
                .filter(i -> entries.get(i).type() != EntryKind.NORMAL.ordinal())
                .findFirst().orElse(entries.size() - 1) + 1;
    }

    /// The ids of the member and its cluster, if a log names them.
    public static Optional<Metadata> ids(SalvagedLog log) {
        try {
            return log.metadata().isEmpty() ? Optional.empty()
                    : Optional.of(Metadata.parseFrom(log.metadata().get()));
        } catch (InvalidProtocolBufferException unknown) {
            return Optional.empty();
        }
    }

    /// Position of the newest entry in the state.
    public WalPosition appliedPosition() {
        return RecoveredLog.appliedTo(rows);
    }

    /// Describes the entries that the member had, or may have had, but that cannot be applied
    /// because the log is damaged. Empty if there are none, even if the log is damaged elsewhere.
    public Optional<String> describeLostEntries() {
        if (log.tail().complete()) {
            return Optional.empty();
        }
        long first = enginePosition.index() + log.tail().entries().size() + 1;
        long last = Math.max(log.lastPosition().index(), log.state().commit());
        if (last < first) {
            return Optional.of("entries from " + first + " on are missing, if there were any");
        }
        return Optional.of((last == first ? "entry " + first + " is" : "entries " + first + " to "
                + last + " are") + " missing" + (log.endIntact() ? "" : ", and any later ones"));
    }
}
