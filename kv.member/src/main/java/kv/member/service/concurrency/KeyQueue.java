package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortOrder;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.mvccpb.Event;

/// The queue of a lock or an election: all keys with the name as their prefix, ordered by create
/// revision. Each waiting client has one key, attached to its lease. Confined to the event loop of
/// one call, which waits at most once.
final class KeyQueue {

    private final LocalServices services;
    private final ByteString prefix;
    private NestedCall watching;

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

    /// Waits until a client's key is the first.
    ///
    /// @param lost runs instead of `first` if the key has lost its place meanwhile: its lease has
    ///     ended, or it was deleted and perhaps created again
    void awaitFirst(
            ByteString key, long createRevision, Consumer<ResponseHeader> first, Runnable lost) {
        RangeRequest own = RangeRequest.newBuilder().setKey(key).build();
        awaitTurn(createRevision, () -> services.range(own, found -> {
            if (found.getKvsCount() > 0 && found.getKvs(0).getCreateRevision() == createRevision) {
                first.accept(found.getHeader());
            } else {
                lost.run();
            }
        }));
    }

    /// Runs `turn` when all keys that were created before a revision are deleted. Watches only the
    /// newest of them, so that the deletion of a key wakes one waiting client and not all of them.
    private void awaitTurn(long createRevision, Runnable turn) {
        RangeRequest before = all().setSortOrder(SortOrder.DESCEND)
                .setMaxCreateRevision(createRevision - 1).build();
        services.range(before, found -> {
            if (found.getKvsCount() == 0) {
                turn.run();
            } else {
                awaitDeletion(found.getKvs(0).getKey(), found.getHeader().getRevision(),
                        () -> awaitTurn(createRevision, turn));
            }
        });
    }

    private void awaitDeletion(ByteString key, long fromRevision, Runnable deleted) {
        WatchCreateRequest watch = WatchCreateRequest.newBuilder()
                .setKey(key).setStartRevision(fromRevision).build();
        watching = services.watch(watch, response -> {
            boolean gone = response.getEventsList().stream()
                    .anyMatch(event -> event.getType() == Event.EventType.DELETE);
            if (gone) {
                stopWaiting();
                deleted.run();
            }
        }, LocalServices.Flow.unlimited());
    }

    /// Cancels the current watch, if there is one.
    void stopWaiting() {
        if (watching != null) {
            watching.end();
            watching = null;
        }
    }

    /// Creates a condition that is true if the key was created at this revision, or, for revision
    /// 0, if it does not exist.
    static Compare createdAt(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL).setCreateRevision(revision).build();
    }

    static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(key).setValue(value).setLease(lease)).build();
    }

    static RequestOp get(RangeRequest request) {
        return RequestOp.newBuilder().setRequestRange(request).build();
    }

    static RequestOp get(ByteString key) {
        return get(RangeRequest.newBuilder().setKey(key).build());
    }
}
