package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.service.CallContext;
import kv.api.service.Reply;

/// One `Campaign` call. It puts the candidate's key into the queue, waits until the key is first,
/// and responds. Confined to the call's event loop.
///
/// Cancelling the call removes the key, with the same exception as in [LockAttempt]. If the
/// candidate already has a key in the queue, the key keeps its place and gets the new value.
final class Campaign {

    private final LocalServices services;
    private final KeyQueue queue;
    private final CampaignRequest request;
    private final Reply<CampaignResponse> reply;
    private LeaderKey place = LeaderKey.getDefaultInstance();
    private boolean ended;

    Campaign(LocalServices.Backend backend, CallContext call, CampaignRequest request,
            Reply<CampaignResponse> reply) {
        services = new LocalServices(backend, call, this::fail);
        queue = new KeyQueue(services, request.getName());
        this.request = request;
        this.reply = reply;
        call.onCancel(this::abandon);
        services.session(request.getLease(), this::enqueue);
    }

    private void enqueue(long lease) {
        ByteString key = queue.key(lease);
        TxnRequest enter = TxnRequest.newBuilder()
                .addCompare(KeyQueue.createdAt(key, 0))
                .addSuccess(KeyQueue.put(key, request.getValue(), lease))
                .addFailure(KeyQueue.get(key)).build();
        services.txn(enter, response -> entered(key, lease, response));
    }

    private void entered(ByteString key, long lease, TxnResponse response) {
        KeyValue present = response.getSucceeded() ? KeyValue.getDefaultInstance()
                : response.getResponses(0).getResponseRange().getKvs(0);
        place = LeaderKey.newBuilder().setName(request.getName()).setKey(key).setLease(lease)
                .setRev(response.getSucceeded()
                        ? response.getHeader().getRevision() : present.getCreateRevision())
                .build();
        if (ended) {
            if (request.getLease() == 0) {
                leave();
            }
        } else if (response.getSucceeded() || present.getValue().equals(request.getValue())) {
            await(response.getHeader());
        } else {
            LeaderKeys.proclaim(services, place, lease, request.getValue(),
                    changed -> await(response.getHeader()), this::fail);
        }
    }

    private void await(ResponseHeader header) {
        if (!ended) {
            queue.awaitFirst(place.getKey(), place.getRev(), _ -> complete(header),
                    () -> fail(LeaderKeys.notLeader()));
        }
    }

    private void complete(ResponseHeader header) {
        if (!ended) {
            ended = true;
            reply.complete(
                    CampaignResponse.newBuilder().setHeader(header).setLeader(place).build());
        }
    }

    /// Ends the call with an error. The key stays in the queue, as in etcd, and is deleted when its
    /// lease expires.
    private void fail(KvException refusal) {
        if (!ended) {
            ended = true;
            queue.stopWaiting();
            reply.fail(refusal);
        }
    }

    private void abandon() {
        if (!ended) {
            ended = true;
            queue.stopWaiting();
            if (place.getRev() != 0) {
                leave();
            }
        }
    }

    private void leave() {
        LeaderKeys.resign(services.forCleanUp(), place, resigned -> { });
    }
}
