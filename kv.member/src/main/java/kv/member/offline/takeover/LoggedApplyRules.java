package kv.member.offline.takeover;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Optional;
import kv.member.cluster.version.ApplyRules;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.EntryKind;
import kv.store.wal.EncodedEntry;
import kv.store.wal.WalContents;

/// Finds the rules of apply that kvd members have set in the log of an etcd member. etcd has
/// ignored these entries, so its database has no rules, or those of an old snapshot. Stateless.
final class LoggedApplyRules {

    /// The first byte of an encoded lease checkpoint command. The second byte is the checkpoint's
    /// length.
    private static final byte CHECKPOINT_TAG = 0x5a;

    private LoggedApplyRules() {
    }

    /// Whether an entry may set apply rules, which kvd sends as a lease checkpoint without leases.
    static boolean maySetRules(EncodedEntry entry) {
        byte[] content = entry.content();
        return entry.type() == EntryKind.NORMAL.ordinal() && content.length > 1
                && content[0] == CHECKPOINT_TAG && content[1] == 0;
    }

    /// Returns the apply rules in force after the entry at `index`; empty if the log does not say.
    ///
    /// @param found content of the log, with all entries that [#maySetRules] accepts
    static Optional<ApplyRules> at(WalContents found, long index) {
        return found.entries().reversed().stream()
                .filter(entry -> entry.index() <= index && maySetRules(entry)
                        && ReplayedMembers.continuesAfter(found, entry.index()))
                .flatMap(entry -> setBy(entry).stream()).findFirst();
    }

    private static Optional<ApplyRules> setBy(EncodedEntry entry) {
        try {
            return ApplyRules.setBy(CommandPayload.parse(entry.content()).request());
        } catch (InvalidProtocolBufferException foreign) {
            return Optional.empty(); // kvd has not written it
        }
    }
}
