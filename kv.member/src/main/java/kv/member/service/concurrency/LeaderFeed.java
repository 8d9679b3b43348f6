package kv.member.service.concurrency;

import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.member.call.DataWithholding;

/// One `Observe` call: sends the key of the current leader, each new value of that key, and the
/// same for every later leader. Confined to the call's event loop.
///
/// It alternates between two states: without a leader it watches the prefix until a key is created;
/// with a leader it watches the leader's key until it is deleted. If the client reads slowly, the
/// watch pauses and keeps only its next revision. If a service rejects a request, the stream ends
/// without an error, as in etcd, unless the client must turn to another member.
final class LeaderFeed {

    private final LocalServices services;
    private final KeyQueue queue;
    private final ReplyStream<LeaderResponse> reply;
    private final LocalServices.Flow flow;
    private NestedCall watching;
    private boolean ended;

    LeaderFeed(LocalServices.Backend backend, CallContext call, LeaderRequest request,
            ReplyStream<LeaderResponse> reply) {
        services = new LocalServices(backend, call, this::refused);
        queue = new KeyQueue(services, request.getName());
        this.reply = reply;
        flow = new LocalServices.Flow(reply::ready);
        reply.onReady(flow::resume);
        call.onCancel(this::end);
        findLeader();
    }

    private void findLeader() {
        services.range(queue.first(), this::found);
    }

    private void found(RangeResponse response) {
        if (ended) {
            return;
        }
        if (response.getKvsCount() > 0) {
            follow(response.getHeader(), response.getKvs(0));
        } else {
            watching = services.watch(
                    queue.changes(response.getHeader().getRevision()), this::elected, flow);
        }
    }

    private void elected(WatchResponse response) {
        response.getEventsList().stream()
                .filter(event -> event.getType() == Event.EventType.PUT).findFirst()
                .ifPresent(event -> {
                    watching.end();
                    follow(response.getHeader().toBuilder()
                            .setRevision(event.getKv().getModRevision()).build(), event.getKv());
                });
    }

    private void follow(ResponseHeader header, KeyValue leader) {
        tell(header, leader);
        watching = services.watch(WatchCreateRequest.newBuilder().setKey(leader.getKey())
                .setStartRevision(header.getRevision() + 1).build(), this::changed, flow);
    }

    private void changed(WatchResponse response) {
        for (Event event : response.getEventsList()) {
            if (event.getType() == Event.EventType.DELETE) {
                watching.end();
                findLeader();
                return;
            }
            tell(response.getHeader(), event.getKv());
        }
    }

    private void tell(ResponseHeader header, KeyValue leader) {
        reply.next(LeaderResponse.newBuilder().setHeader(header).setKv(leader).build());
    }

    private void refused(KvException refusal) {
        if (ended) {
            return;
        }
        end();
        if (DataWithholding.isRefusal(refusal)) {
            reply.fail(refusal);
        } else {
            reply.complete();
        }
    }

    private void end() {
        ended = true;
        if (watching != null) {
            watching.end();
        }
    }
}
