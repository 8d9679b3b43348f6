package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortOrder;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.mvccpb.KeyValue;

/// The queue of a lock or an election: all keys with the name as their prefix, ordered by create
/// revision. Each waiting client has one key, attached to its lease. Confined to the event loop of
/// one call, which waits at most once.
final class KeyQueue {

    private final LocalServices services;
    private final ByteString prefix;
    private NestedCall watching;
    private boolean stopped;

    /// @param name the name of the lock or election; may be empty
    KeyQueue(LocalServices services, ByteString name) {
        this.services = services;
        prefix = name.concat(ByteString.copyFromUtf8("/"));
    }

    /// Returns the key of the client that has this lease.
    ByteString key(long lease) {
        String id = lease < 0 ? "-" + Long.toHexString(-lease) : Long.toHexString(lease);
        return prefix.concat(ByteString.copyFromUtf8(id));
    }

    /// Creates the request for the first key of the queue.
    RangeRequest first() {
        return all().setSortOrder(SortOrder.ASCEND).build();
    }

    private RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(prefix).setRangeEnd(end())
                .setSortTarget(SortTarget.CREATE).setLimit(1);
    }

    /// The end of the key range that contains the queue. The prefix ends with `/`, and the next
    /// character is `0`.
    private ByteString end() {
        return prefix.substring(0, prefix.size() - 1).concat(ByteString.copyFromUtf8("0"));
    }

    /// Creates the request that watches the whole queue.
    ///
    /// @param fromRevision the first revision whose changes are reported
    WatchCreateRequest changes(long fromRevision) {
        return WatchCreateRequest.newBuilder().setKey(prefix).setRangeEnd(end())
                .setStartRevision(fromRevision).build();
    }

    /// Creates the transaction that adds a key to the queue, unless it is there. Its first
    /// operation then reads the key. The second always reads the first key of the queue.
    TxnRequest enter(ByteString key, ByteString value, long lease) {
        return TxnRequest.newBuilder().addCompare(createdAt(key, 0))
                .addSuccess(put(key, value, lease)).addSuccess(get(first()))
                .addFailure(get(RangeRequest.newBuilder().setKey(key).build()))
                .addFailure(get(first())).build();
    }

    /// Creates the transaction that writes a key again, if it has not changed since it was read.
    /// Its second operation then reads the first key of the queue.
    TxnRequest rewrite(KeyValue read, ByteString value, long lease) {
        return TxnRequest.newBuilder().addCompare(modifiedAt(read.getKey(), read.getModRevision()))
                .addSuccess(put(read.getKey(), value, lease)).addSuccess(get(first())).build();
    }

    /// Creates the transaction that deletes a key, if it has not changed since a revision.
    static TxnRequest remove(ByteString key, long modRevision) {
        return TxnRequest.newBuilder().addCompare(modifiedAt(key, modRevision))
                .addSuccess(delete(key)).build();
    }

    /// Like [#remove], but leaves the key if no older one is in the queue.
    TxnRequest removeUnlessFirst(ByteString key, long createRevision, long modRevision) {
        Compare.Builder noneOlder = Compare.newBuilder().setKey(prefix).setRangeEnd(end())
                .setTarget(Compare.CompareTarget.CREATE).setResult(Compare.CompareResult.GREATER)
                .setCreateRevision(createRevision - 1);
        return TxnRequest.newBuilder().addCompare(noneOlder)
                .addFailure(RequestOp.newBuilder().setRequestTxn(remove(key, modRevision))).build();
    }

    /// Finds out whether the key that a revision has created was first in the queue at once.
    ///
    /// @param otherwise runs if it was not, or if the revision cannot be read, as after a
    ///     compaction
    void ifFirstAtCreation(long createRevision, Runnable then, Runnable otherwise) {
        RangeRequest older = before(createRevision).setRevision(createRevision).build();
        services.onError(failure -> otherwise.run())
                .range(older, found -> (found.getKvsCount() == 0 ? then : otherwise).run());
    }

    /// Creates the request for the newest key that was created before a revision.
    private RangeRequest.Builder before(long createRevision) {
        return all().setSortOrder(SortOrder.DESCEND).setMaxCreateRevision(createRevision - 1);
    }

    /// Waits until a client's key is the first.
    ///
    /// @param first receives the read of that key
    /// @param lost runs instead of `first` if the key has lost its place meanwhile: its lease has
    ///     ended, or it was deleted and perhaps created again
    void awaitFirst(
            ByteString key, long createRevision, Consumer<RangeResponse> first, Runnable lost) {
        RangeRequest own = RangeRequest.newBuilder().setKey(key).build();
        awaitTurn(createRevision, () -> services.range(own, found -> {
            if (found.getKvsCount() > 0 && found.getKvs(0).getCreateRevision() == createRevision) {
                first.accept(found);
            } else {
                lost.run();
            }
        }));
    }

    /// Runs `turn` when all keys that were created before a revision are deleted. Watches only the
    /// newest of them, so that the deletion of a key wakes one waiting client and not all of them.
    private void awaitTurn(long createRevision, Runnable turn) {
        services.range(before(createRevision).build(), found -> {
            if (found.getKvsCount() == 0) {
                turn.run();
            } else if (!stopped) {
                awaitDeletion(found.getKvs(0).getKey(), found.getHeader().getRevision(),
                        () -> awaitTurn(createRevision, turn));
            }
        });
    }

    private void awaitDeletion(ByteString key, long fromRevision, Runnable deleted) {
        WatchCreateRequest watch = WatchCreateRequest.newBuilder().setKey(key)
                .setStartRevision(fromRevision).addFilters(WatchCreateRequest.FilterType.NOPUT)
                .build();
        watching = services.watch(watch, response -> {
            watching.end();
            deleted.run();
        }, LocalServices.Flow.unlimited());
    }

    /// Cancels the current watch, if there is one, and begins no other.
    void stopWaiting() {
        stopped = true;
        if (watching != null) {
            watching.end();
        }
    }

    /// Creates a condition that is true if the key was created at this revision, or, for revision
    /// 0, if it does not exist.
    static Compare createdAt(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL).setCreateRevision(revision).build();
    }

    private static Compare modifiedAt(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL).setModRevision(revision).build();
    }

    static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(key).setValue(value).setLease(lease)).build();
    }

    private static RequestOp get(RangeRequest request) {
        return RequestOp.newBuilder().setRequestRange(request).build();
    }

    static RequestOp delete(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)).build();
    }
}
