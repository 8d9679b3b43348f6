package kv.shell.command.access;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.client.keys.KeyRange;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.OutageRetry;
import kv.shell.session.WatchSession;

/// The place of a command in the queue of a lock or an election: the keys `NAME/LEASE`, of which
/// the oldest holds the lock. Used by the command's thread.
///
/// The client waits itself, as etcdctl does. A server's `Lock` and `Campaign` cannot be resumed:
/// they delete the key when their call ends, which loses the place, and a late deletion would take
/// the lock from a repeated call that has got it at another member.
final class LockQueue {

    private final Connection connection;
    private final ByteString name;
    private final ByteString prefix;
    private final long lease;
    private final ByteString key;
    /// The revision at which the key was created; 0 before that.
    private long created;

    LockQueue(Connection connection, ByteString name, long lease) {
        this.connection = connection;
        this.name = name;
        this.lease = lease;
        prefix = name.concat(ByteString.copyFromUtf8("/"));
        key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    }

    /// Returns the same place, for another thread with a connection of its own.
    LockQueue through(Connection other) {
        var same = new LockQueue(other, name, lease);
        same.created = created;
        return same;
    }

    /// The key that holds this command's place in the queue.
    ByteString key() {
        return key;
    }

    /// Puts this command's key, and waits until no older key is left in the queue.
    ///
    /// @param lost the error message if the key is deleted first
    /// @return a revision at which the key held the lock
    long awaitOwnership(ByteString value, String lost) {
        created = OutageRetry.retry(connection, () -> enqueue(value));
        while (true) {
            TxnResponse seen = OutageRetry.retry(connection, this::readPredecessor);
            if (!seen.getSucceeded()) {
                throw new CommandFailure(ExitCode.ERROR, lost);
            }
            long revision = seen.getHeader().getRevision();
            List<KeyValue> before = seen.getResponses(0).getResponseRange().getKvsList();
            if (before.isEmpty()) {
                return revision;
            }
            OutageRetry.retry(connection, () -> {
                awaitDeletion(List.of(before.getFirst().getKey(), key), revision);
                return null;
            });
        }
    }

    /// Waits until this command's key has been deleted, even if it was created again.
    void awaitRemoval() {
        for (TxnResponse seen = call(ifCreatedAt(created)); seen.getSucceeded();
                seen = call(ifCreatedAt(created))) {
            awaitDeletion(List.of(key), seen.getHeader().getRevision());
            if (connection.interrupted()) {
                throw OutageRetry.canceled();
            }
        }
    }

    /// Whether this command's key has never been deleted. Asks once, also after Ctrl-C.
    boolean isQueued() {
        return connection.<KvService, TxnResponse>callAside(KvService.class,
                connection.timeout().limit(),
                (service, call, reply) -> service.txn(call, ifCreatedAt(created).build(), reply))
                .getSucceeded();
    }

    /// Reads this command's key.
    RangeResponse read() {
        return OutageRetry.retry(connection, () -> connection.call(KvService.class,
                (service, call, reply) ->
                        service.range(call, KeyRange.key(key).request().build(), reply)));
    }

    /// Returns the revision at which the key was created, perhaps by an earlier attempt.
    private long enqueue(ByteString value) {
        TxnResponse entered = call(ifCreatedAt(0)
                .addSuccess(RequestOp.newBuilder().setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease)))
                .addFailure(RequestOp.newBuilder().setRequestRange(KeyRange.key(key).request())));
        return entered.getSucceeded() ? entered.getHeader().getRevision()
                : entered.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
    }

    private TxnResponse readPredecessor() {
        return call(ifCreatedAt(created).addSuccess(RequestOp.newBuilder().setRequestRange(
                KeyRange.prefix(prefix).request().setMaxCreateRevision(created - 1).setLimit(1)
                        .setSortTarget(RangeRequest.SortTarget.CREATE)
                        .setSortOrder(RangeRequest.SortOrder.DESCEND))));
    }

    private TxnRequest.Builder ifCreatedAt(long revision) {
        return TxnRequest.newBuilder().addCompare(Compare.newBuilder().setKey(key)
                .setTarget(Compare.CompareTarget.CREATE).setCreateRevision(revision));
    }

    private TxnResponse call(TxnRequest.Builder request) {
        return connection.call(KvService.class,
                (service, call, reply) -> service.txn(call, request.build(), reply));
    }

    /// Waits until one of the keys may have been deleted after a revision, or until Ctrl-C.
    private void awaitDeletion(List<ByteString> keys, long revision) {
        var deletion = new DeletionListener();
        try (WatchSession session = new WatchSession(connection, deletion)) {
            deletion.session = session;
            keys.forEach(watched -> session.watch(WatchCreateRequest.newBuilder().setKey(watched)
                    .setStartRevision(revision + 1)
                    .addFilters(WatchCreateRequest.FilterType.NOPUT).build()));
            session.await();
        }
    }

    /// Ends a watch session at its first event, or if a compaction may have removed that event.
    private static final class DeletionListener implements WatchSession.Listener {

        private volatile WatchSession session;

        @Override
        public void events(WatchResponse answer) {
            session.end();
        }

        @Override
        public void progress(WatchResponse answer) {
            // A progress notification contains no changes.
        }

        @Override
        public void canceled(WatchResponse answer) {
            if (answer.getCompactRevision() == 0) {
                throw new CommandFailure(ExitCode.ERROR, answer.getCancelReason());
            }
            session.end();
        }
    }
}
