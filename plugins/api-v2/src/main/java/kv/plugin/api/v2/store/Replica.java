package kv.plugin.api.v2.store;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event.EventType;
import kv.api.pb.mvccpb.KeyValue;
import kv.plugin.api.v2.member.MemberAccess;
import kv.plugin.api.v2.tree.Tree;

/// This member's copy of the tree. It reads all stored keys once and then follows their changes.
/// After an error it reads all of them again. Confined to `kvd-v2`, except for [#tree].
final class Replica {

    /// The index before the first change. It is the number of log entries that a member of etcd 3.4
    /// has at its start.
    static final long FIRST_INDEX = 3;
    private static final int PAGE_KEYS = 1_000;

    private static final System.Logger LOG = System.getLogger(Replica.class.getName());

    private final MemberAccess member;
    private final Listener listener;
    private final StoredValues values;
    private volatile Tree tree;
    /// The revision up to which the copy contains all changes.
    private long revision;
    private long logRevision;
    /// The revision to which the last restore has bumped; 0 if none has.
    private long bumpedRevision;
    private final List<String> removed = new ArrayList<>();

    /// Receives notifications about the copy.
    interface Listener {

        /// Called when all stored keys have been read.
        void loaded(Tree tree);

        /// Called when a transaction was applied to the copy.
        ///
        /// @param removed the paths of the nodes that the transaction has deleted
        void changed(StoredValues.LogValue log, List<String> removed);

        /// Called when the copy no longer follows the stored keys because of an error. [#follow]
        /// must be called to try again.
        void paused();
    }

    Replica(MemberAccess member, StoredValues values, Listener listener) {
        this.member = member;
        this.values = values;
        this.listener = listener;
    }

    /// The copy of the tree; empty if it is not loaded yet.
    Optional<Tree> tree() {
        return Optional.ofNullable(tree);
    }

    /// The revision of the log key, which every transaction changes; 0 if it does not exist.
    long logRevision() {
        return logRevision;
    }

    /// Follows the changes of the stored keys from the copy's revision on. If there is no copy yet,
    /// reads all keys first.
    void follow() {
        if (tree == null) {
            bumpedRevision = 0;
            page(new Tree(FIRST_INDEX), StoredKeys.ALL, 0);
        } else {
            member.watch(WatchCreateRequest.newBuilder().setKey(StoredKeys.ALL)
                    .setRangeEnd(StoredKeys.END).setStartRevision(revision + 1).build(),
                    this::apply, this::pause);
        }
    }

    private void page(Tree loading, ByteString from, long at) {
        member.range(RangeRequest.newBuilder().setKey(from).setRangeEnd(StoredKeys.END)
                .setLimit(PAGE_KEYS).setRevision(at).setSerializable(true).build(),
                response -> loaded(loading, response,
                        at == 0 ? response.getHeader().getRevision() : at),
                this::pause);
    }

    private void loaded(Tree loading, RangeResponse page, long at) {
        page.getKvsList().forEach(row -> put(loading, row));
        if (page.getMore()) {
            ByteString last = page.getKvs(page.getKvsCount() - 1).getKey();
            page(loading, last.concat(ByteString.copyFrom(new byte[1])), at);
            return;
        }
        skipLostIndexes(loading);
        revision = at;
        tree = loading;
        listener.loaded(loading);
        follow();
    }

    /// Clients may remember indexes of changes that a restore has lost. So the index rises by at
    /// least the bump. It also reaches the new revision, so that of two restores from different
    /// data, the one with the higher revision leads. The next change stores the index.
    private void skipLostIndexes(Tree loaded) {
        if (bumpedRevision > logRevision) {
            loaded.advance(bumpedRevision + Math.max(0, loaded.index() - logRevision));
        }
    }

    private void pause(KvException refusal) {
        LOG.log(System.Logger.Level.DEBUG, "the v2 API cannot follow its keys: {0}",
                refusal.getMessage());
        listener.paused();
    }

    private void apply(WatchResponse response) {
        if (response.getCanceled()) {
            if (response.getCompactRevision() > 0) { // the missed changes are gone
                tree = null;
                logRevision = 0;
            }
            listener.paused();
            return;
        }
        for (kv.api.pb.mvccpb.Event event : response.getEventsList()) {
            revision = event.getKv().getModRevision();
            if (event.getType() == EventType.DELETE) {
                delete(event.getKv().getKey());
            } else {
                put(tree, event.getKv()).ifPresent(log -> {
                    listener.changed(log, List.copyOf(removed));
                    removed.clear();
                });
            }
        }
    }

    /// Applies a stored key to the tree.
    ///
    /// @return the value if it is the log key; otherwise empty
    private Optional<StoredValues.LogValue> put(Tree target, KeyValue row) {
        if (row.getKey().equals(StoredKeys.LOG)) {
            logRevision = row.getModRevision();
            Optional<StoredValues.LogValue> log = values.log(row.getValue());
            log.ifPresent(value -> target.advance(value.index()));
            return log;
        }
        if (row.getKey().equals(StoredKeys.BUMPED)) {
            bumpedRevision = row.getModRevision();
        }
        StoredKeys.path(row.getKey()).flatMap(path -> values.node(path, row.getValue()))
                .ifPresent(target::put);
        return Optional.empty();
    }

    private void delete(ByteString key) {
        if (key.equals(StoredKeys.LOG)) {
            logRevision = 0; // a v3 client has deleted all keys; the index goes on
        }
        StoredKeys.path(key).ifPresent(path -> {
            tree.remove(path);
            removed.add(path);
        });
    }
}
