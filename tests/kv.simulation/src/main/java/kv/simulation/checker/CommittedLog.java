package kv.simulation.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.daemon.backup.Restore;
import kv.member.cluster.ConfChanges;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.SnapshotMeta;
import kv.simulation.world.World;
import kv.store.mvcc.ReadView;
import kv.store.range.RangeResult;
import kv.store.range.ReadBudget;
import kv.store.schema.MemberRow;

/// Checks state machine safety. It records each committed entry when the first member applies it.
/// All other members must apply the same entries in order and without a gap, and reach the state of
/// a [Model] that applies them too.
///
/// Confined to the simulation's thread.
public final class CommittedLog {

    private static final int RESTORED_KEYS = 20;

    private final World world;
    private final Model model;
    private final List<Row> rows = new ArrayList<>();
    private boolean awaitsBump;
    private ByteString ignored = ByteString.EMPTY;
    private final Set<String> ignoredMembers = new HashSet<>();

    /// A committed entry.
    ///
    /// @param term term of the entry
    /// @param kind kind of the entry
    /// @param content payload of the entry
    /// @param knownTerm current term of the member that applied it first; it was committed in this
    ///        term or before
    /// @param revision revision of the store after the entry
    /// @param users state of authentication after the entry
    record Row(long term, int kind, byte[] content, long knownTerm, long revision,
            Rights.State users) {
    }

    /// @param revoked called with the id of each lease that was revoked
    public CommittedLog(World world, LongConsumer revoked) {
        this.world = world;
        this.model = new Model(revoked);
    }

    /// Called when the cluster starts from a restored snapshot, whose data is in no log entry. The
    /// log starts after the entries that add the initial members, as in a new cluster.
    ///
    /// @param bump 0, or [Restore#PENDING_BUMP]
    public void restored(List<MemberRow> members, long bump) {
        for (int i = 0; i < RESTORED_KEYS; i++) {
            model.apply(InternalRaftRequest.newBuilder().setPut(PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + i))
                    .setValue(ByteString.copyFromUtf8("restored " + i))).build());
        }
        begin(members, bump);
    }

    /// Called when the cluster starts from the state that an earlier one had after an entry.
    ///
    /// @param bump what the restore adds to the revision, or [Restore#PENDING_BUMP]
    public void restored(List<MemberRow> members, CommittedLog earlier, long index, long bump) {
        long revision = earlier.revisionAfter(index);
        model.restore(earlier.model.all(revision).values(), revision + Math.max(0, bump));
        begin(members, bump);
    }

    private void begin(List<MemberRow> members, long bump) {
        awaitsBump = bump == Restore.PENDING_BUMP;
        long term = awaitsBump ? 2 : 1;
        for (MemberRow member : members) {
            rows.add(new Row(term, EntryKind.CONF_CHANGE.ordinal(), ConfChanges.founding(member),
                    term, model.revision(), model.rights().state()));
        }
    }

    /// The state of the model after all committed entries.
    public Model model() {
        return model;
    }

    /// Index of the newest committed entry.
    public long lastIndex() {
        return rows.size();
    }

    /// The revision after a committed entry.
    public long revisionAfter(long index) {
        return row(index).revision();
    }

    Row row(long index) {
        return rows.get((int) index - 1);
    }

    static byte[] content(Entry entry) {
        return entry.payload() instanceof CommandPayload command ? command.bytes() : new byte[0];
    }

    /// Called when a member applies an entry. Checks that it is the committed one.
    void applies(String member, Entry entry, long term) {
        if (entry.index() > lastIndex()) {
            require(entry.index() == lastIndex() + 1, () -> member + " applies entry "
                    + entry.index() + ", but the last one was " + lastIndex());
            enter(entry, term);
            return;
        }
        Row row = row(entry.index());
        require(row.term() == entry.term() && row.kind() == entry.kind().ordinal()
                && Arrays.equals(row.content(), content(entry)), () -> member + " applies "
                + entry.term() + "/" + entry.index() + " where " + row.term() + "/"
                + entry.index() + " was applied before, or the same with another content");
    }

    /// Checks that a member applies an entry directly after its predecessor.
    void follows(String member, long before, Entry entry) {
        require(entry.index() == before + 1,
                () -> member + " applies entry " + entry.index() + " after " + before);
    }

    /// Called when a member's log starts at a snapshot. Checks that the snapshot matches the
    /// committed entries.
    void snapshot(String member, SnapshotMeta snapshot) {
        world.trace().add(member + " starts from snapshot " + snapshot.term() + "/"
                + snapshot.index());
        require(snapshot.index() <= lastIndex()
                && row(snapshot.index()).term() == snapshot.term(), () -> member
                + " starts from a snapshot at " + snapshot.term() + "/" + snapshot.index()
                + ", which is not committed");
    }

    /// Called when a member's engine durably contains the entries up to `at`, so that the log may
    /// drop older ones.
    void marked(String member, SnapshotMeta at, long releaseBelow) {
        world.trace().add(member + " holds " + at.term() + "/" + at.index()
                + " durably, keeps the log after " + releaseBelow);
        require(releaseBelow <= at.index() && row(at.index()).term() == at.term(),
                () -> member + " marks " + at + ", which is not committed");
    }

    private void enter(Entry entry, long term) {
        byte[] content = content(entry);
        long before = model.revision();
        if (!entry.kind().changesMembership() && content.length > 0) {
            try {
                InternalRaftRequest command = InternalRaftRequest.parseFrom(content);
                require(model.apply(command), () -> "entry " + entry.index()
                        + " repeats a write: " + command);
            } catch (InvalidProtocolBufferException e) {
                world.invariants().violated(
                        "entry " + entry.index() + " is not a valid command", e);
            }
        }
        require(model.revision() > before + 1 == awaitsBump, () -> "entry " + entry.index()
                + " takes the revision from " + before + " to " + model.revision()
                + ", but exactly the first entry after a restore must bump it");
        awaitsBump = false;
        world.trace().mix(entry.index() * 31 + entry.term());
        rows.add(new Row(entry.term(), entry.kind().ordinal(), content, term, model.revision(),
                model.rights().state()));
    }

    /// Checks the revision of a published view.
    public void published(String member, ReadView view) {
        long index = view.appliedIndex();
        if (index > 0 && index <= lastIndex() && checksStateOf(member)) {
            require(view.revision() == row(index).revision(), () -> member + " is at revision "
                    + view.revision() + " after entry " + index + ", not at "
                    + row(index).revision());
            var users = new Rights.State(view.users().enabled(), view.users().revision());
            require(users.equals(row(index).users()), () -> member + " has users in " + users
                    + " after entry " + index + ", not in " + row(index).users());
        }
    }

    /// Leaves a key to the [CorruptionSpreadChecker].
    public void ignoreValueOf(ByteString key) {
        ignored = key;
    }

    /// Checks only the entries of a member that has other keys or another revision.
    public void ignoreStateOf(String member) {
        ignoredMembers.add(member);
    }

    boolean checksStateOf(String member) {
        return !ignoredMembers.contains(member);
    }

    /// Checks the complete content of a published view.
    public void inspect(String member, ReadView view) {
        if (!checksStateOf(member)) {
            return;
        }
        published(member, view);
        var expected = model.all(view.revision());
        RangeResult found = (RangeResult) view.answer(RangeRequest.newBuilder()
                .setKey(Keys.FIRST).setRangeEnd(Keys.FIRST).build(),
                Long.MAX_VALUE, ReadBudget.UNLIMITED);
        require(found.kvs().size() == expected.size(), () -> member + " holds "
                + found.kvs().size() + " keys, not " + expected.size());
        found.kvs().forEach(kv -> {
            var message = RangeResult.message(kv);
            require(message.getKey().equals(ignored)
                            || Keys.same(expected.get(message.getKey()), message),
                    () -> member + " holds " + Keys.text(message) + ", not "
                            + Keys.text(expected.get(message.getKey())));
        });
    }

    private void require(boolean holds, Supplier<String> facts) {
        world.invariants().require(holds, "state machine safety", facts);
    }
}
