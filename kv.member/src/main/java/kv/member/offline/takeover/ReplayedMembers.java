package kv.member.offline.takeover;

import com.google.gson.JsonParseException;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.Membership;
import kv.member.cluster.MembershipChanges;
import kv.member.cluster.UnlistedMember;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.ConfChange;
import kv.raft.model.EntryKind;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.schema.V2Cluster;
import kv.store.wal.EncodedEntry;
import kv.store.wal.WalContents;
import kv.store.wal.WalSnapshot;

/// Rebuilds the members from a snapshot file and the entries after it, as etcd up to 3.5 does at
/// each start. The member list in its database is not reliable: it may include later changes, and
/// members that were removed long ago. An instance is used for one member.
final class ReplayedMembers {

    /// The default limit for learners in etcd up to 3.5.
    private static final LearnerLimit ONE_LEARNER = new LearnerLimit(1);
    private static final LearnerLimit NO_LIMIT = new LearnerLimit(Integer.MAX_VALUE);

    /// First bytes of the encoded requests that may change the members or the cluster version:
    /// requests in the format of the v2 API, and those with a header before the command. In
    /// requests about keys and leases, the command comes first.
    private static final byte V2_ID = 0x08;
    private static final byte V2_INSIDE = 0x12;
    private static final byte HEADER = (byte) 0xa2;

    private static final String V2_KEYS = "contains keys of etcd's v2 API, which kvd cannot keep";
    private static final String DELETE_V2_KEYS = "start etcd again, delete these keys with the v2"
            + " API, and let etcd write a new snapshot (--snapshot-count=1 and a write).";

    private final FileAccess files;
    private final Path snapDirectory;
    private final Path log;
    private final DatabaseMark database;
    /// Learners that etcd may list as voters: an update of their URLs clears the mark in some patch
    /// levels. These then refuse a promotion, although it is in the log.
    private final Set<Long> unmarked = new HashSet<>();

    /// @param log path of the log, for messages
    /// @param database shows which changes were accepted: a learner that its list has ever
    ///     contained, whatever the limit was, and the promotion of a voter in its configuration
    ReplayedMembers(FileAccess files, Path snapDirectory, Path log, DatabaseMark database) {
        this.database = database;
        this.files = files;
        this.snapDirectory = snapDirectory;
        this.log = log;
    }

    /// Whether an entry may change the members or the cluster version.
    static boolean concerns(EncodedEntry entry) {
        byte[] content = entry.content();
        return entry.type() != EntryKind.NORMAL.ordinal() || content.length > 0
                && (content[0] == V2_ID || content[0] == V2_INSIDE || content[0] == HEADER);
    }

    /// Returns the members after an entry.
    ///
    /// @param found content of the log, with all entries that [#concerns] accepts
    /// @throws StoreRefusal if the members cannot be determined, or if the store contains keys of
    ///     the v2 API
    Membership at(WalContents found, long index) throws IOException {
        for (Path path : SnapFile.list(files, snapDirectory)) {
            Optional<SnapFile> snapshot = SnapFile.read(files, path)
                    .filter(file -> file.at().index() <= index && hasRecord(found, file)
                            && continuesAfter(found, file.at().index()));
            if (snapshot.isPresent()) {
                return marked(
                        replay(members(snapshot.get()), found, snapshot.get().at().index(), index));
            }
        }
        if (found.earlier().isEmpty() || found.earlier().getFirst().index() != 1) {
            throw new StoreRefusal(snapDirectory, "has no valid snapshot file (*.snap) that belongs"
                    + " to the log, so the members of the cluster are unknown",
                    "restore the files; if they are lost, " + EtcdMemberReader.REPLACE);
        }
        return marked(replay(Membership.EMPTY, found, 0, index));
    }

    /// The database shows whether an update has cleared the mark of a learner. Without an update,
    /// its list may already contain a later promotion.
    private Membership marked(Membership replayed) {
        return replayed.withUnmarked(
                database.members().voters().stream().filter(unmarked::contains).toList());
    }

    /// Applies the entries that the database has not applied. Writes of the v2 API do not advance
    /// its index, so the newest of them are among these.
    ///
    /// @param before the members after the entry with this index
    /// @throws StoreRefusal if an entry changes a key of the v2 API, or if it is unknown whether a
    ///     member votes
    Membership after(Membership before, WalContents found, long index) {
        Membership newest = replay(before, found, index, Long.MAX_VALUE);
        for (long id : newest.voters()) {
            if (unmarked.contains(id) && !database.configuration().voters().contains(id)) {
                throw new StoreRefusal(log, "does not say whether etcd has accepted the promotion"
                        + " of member " + Long.toHexString(id) + ", whose URLs were updated while"
                        + " it was a learner", "start etcd once with --snapshot-count=1, write"
                        + " three keys, and stop it; it then records the voters.");
            }
        }
        return newest;
    }

    /// Whether the log has a record for a snapshot file. A file without one was written just before
    /// a crash.
    private static boolean hasRecord(WalContents found, SnapFile file) {
        return found.snapshots().stream().map(WalSnapshot::position).anyMatch(file.at()::equals);
    }

    /// Whether the log has all entries after an index. It lacks some if it was restarted after a
    /// later snapshot.
    static boolean continuesAfter(WalContents found, long index) {
        return found.earlier().isEmpty() ? found.last().index() <= index
                : found.earlier().getFirst().index() <= index + 1;
    }

    private Membership members(SnapFile snapshot) {
        try {
            V2Cluster cluster = V2Cluster.decode(snapshot.document());
            if (cluster.keys()) {
                throw new StoreRefusal(snapshot.path(), V2_KEYS, DELETE_V2_KEYS);
            }
            return Membership.of(cluster.members(), cluster.removed(), cluster.version())
                    .reconciled(snapshot.configuration());
        } catch (JsonParseException | UnlistedMember malformed) {
            throw new StoreRefusal(snapshot.path(), "has unreadable members ("
                    + malformed.getMessage() + ")", EtcdMemberReader.REPLACE);
        }
    }

    private Membership replay(Membership before, WalContents found, long after, long upTo) {
        Membership now = before;
        for (EncodedEntry entry : found.entries()) {
            if (entry.index() > after && entry.index() <= upTo) {
                now = apply(now, entry);
            }
        }
        return now;
    }

    private Membership apply(Membership before, EncodedEntry entry) {
        if (entry.type() != EntryKind.NORMAL.ordinal()) {
            return apply(before, ConfChanges.decode(
                    EntryKind.values()[entry.type()], entry.content()));
        }
        try {
            return apply(before, CommandPayload.parse(entry.content()).request());
        } catch (InvalidProtocolBufferException keys) {
            throw new StoreRefusal(log, V2_KEYS, DELETE_V2_KEYS);
        }
    }

    private static Membership apply(Membership before, InternalRaftRequest request) {
        if (request.hasClusterVersionSet()) {
            return before.withVersion(request.getClusterVersionSet().getVer());
        }
        return request.hasClusterMemberAttrSet()
                ? MembershipChanges.apply(before, request.getClusterMemberAttrSet()) : before;
    }

    private Membership apply(Membership before, ConfChanges.Decoded change) {
        ConfChange.Step step = change.change().steps().getFirst();
        long id = step.nodeId();
        if (step.kind() == ConfChange.Kind.UPDATE && before.learners().contains(id)) {
            unmarked.add(id);
        }
        Membership listed = database.members();
        boolean accepted = listed.find(id).isPresent() || listed.wasRemoved(id);
        try {
            return MembershipChanges.apply(before, change, accepted ? NO_LIMIT : ONE_LEARNER);
        } catch (KvException refused) {
            return before; // refused by every member when it was applied
        }
    }
}
