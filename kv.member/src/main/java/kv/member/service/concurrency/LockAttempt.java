package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.service.CallContext;
import kv.api.service.Reply;

/// One `Lock` call. It puts the client's key into the queue, waits until the key is first, and
/// responds. Confined to the call's event loop.
///
/// If the call fails or is cancelled while it waits, the key is removed. A client that already
/// holds the lock gets it at once.
///
/// If the call is cancelled while its key is being created, the key stays, as in etcd: a retry with
/// the same lease may already have found it, and been told that it holds the lock. A call that
/// names no lease can have no such retry.
final class LockAttempt {

    private final LocalServices services;
    private final KeyQueue queue;
    private final Reply<LockResponse> reply;
    private final boolean namesLease;
    private ByteString key = ByteString.EMPTY;
    private boolean queued;
    private boolean ended;

    LockAttempt(LocalServices.Backend backend, CallContext call, LockRequest request,
            Reply<LockResponse> reply) {
        services = new LocalServices(backend, call, this::fail);
        queue = new KeyQueue(services, request.getName());
        this.reply = reply;
        namesLease = request.getLease() != 0;
        call.onCancel(this::abandon);
        services.session(request.getLease(), this::enqueue);
    }

    private void enqueue(long lease) {
        key = queue.key(lease);
        TxnRequest enter = TxnRequest.newBuilder()
                .addCompare(KeyQueue.createdAt(key, 0))
                .addSuccess(KeyQueue.put(key, ByteString.EMPTY, lease))
                .addSuccess(KeyQueue.get(queue.first()))
                .addFailure(KeyQueue.get(key))
                .addFailure(KeyQueue.get(queue.first())).build();
        services.txn(enter, this::entered);
    }

    private void entered(TxnResponse response) {
        queued = true;
        if (ended) {
            if (!namesLease) {
                leave();
            }
            return;
        }
        long createRevision = response.getSucceeded() ? response.getHeader().getRevision()
                : response.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        boolean first = response.getResponses(1).getResponseRange().getKvs(0)
                .getCreateRevision() == createRevision;
        if (first) {
            complete(response.getHeader());
        } else {
            queue.awaitFirst(key, createRevision, this::complete, this::lost);
        }
    }

    private void lost() {
        queued = false; // a key with this name is now another call's
        fail(new KvException(StatusCode.UNKNOWN, "mutex: session is expired"));
    }

    private void complete(ResponseHeader header) {
        if (!ended) {
            ended = true;
            reply.complete(LockResponse.newBuilder().setHeader(header).setKey(key).build());
        }
    }

    private void fail(KvException refusal) {
        if (!ended) {
            abandon();
            reply.fail(refusal);
        }
    }

    private void abandon() {
        if (!ended) {
            ended = true;
            queue.stopWaiting();
            if (queued) {
                leave();
            }
        }
    }

    private void leave() {
        services.forCleanUp().delete(
                DeleteRangeRequest.newBuilder().setKey(key).build(), deleted -> { });
    }
}
