package kv.member.service.lease;

import java.util.ArrayDeque;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.member.service.ServiceContext;
import kv.member.service.lease.expiry.Renewal;

/// A client's stream of renewals, for any number of leases. Confined to the call's loop.
///
/// Renewals run concurrently, but their responses are sent in the order of the requests. For each
/// renewal, the leader confirms its leadership first, with one round trip for many renewals. While
/// too many responses are pending, in this stream or in all, no further requests are read from the
/// client.
final class KeepAliveStream implements RequestSink<LeaseKeepAliveRequest> {

    private static final int MAX_PENDING = 1_024;

    private final CallContext call;
    private final ReplyStream<LeaseKeepAliveResponse> reply;
    private final LeaseRouting leases;
    private final ServiceContext context;
    private final ArrayDeque<Answer> pending = new ArrayDeque<>();
    private boolean halfClosed;
    private boolean ended;

    KeepAliveStream(CallContext call, ReplyStream<LeaseKeepAliveResponse> reply,
            LeaseRouting leases, ServiceContext context) {
        this.call = call;
        this.reply = reply;
        this.leases = leases;
        this.context = context;
        call.onCancel(this::end);
    }

    @Override
    public void next(LeaseKeepAliveRequest request) {
        if (ended) {
            return;
        }
        context.viewFor(call, access -> {
            access.identified();
            access.leaseKeysWritable(request.getID());
        });
        // Created before the renewal, so that the revision in the header is not newer than the
        // renewal.
        Answer answer = new Answer(request.getID(), context.header());
        pending.add(answer);
        leases.renew(call, new Renewal(request.getID(), call.loop(), answer));
    }

    @Override
    public boolean takesMore() {
        return (pending.isEmpty() || pending.size() < MAX_PENDING && !leases.busy())
                && reply.ready();
    }

    @Override
    public void halfClosed() {
        halfClosed = true;
        answer();
    }

    private void answer() {
        while (!ended && !pending.isEmpty() && pending.peek().known) {
            reply.next(pending.poll().message());
        }
        if (!ended && halfClosed && pending.isEmpty()) {
            ended = true;
            reply.complete();
        }
    }

    private void end() {
        ended = true;
        pending.clear();
    }

    private final class Answer implements Renewal.Outcome {

        private final long leaseId;
        private final ResponseHeader before;
        private boolean known;
        private long ttlSeconds;

        Answer(long leaseId, ResponseHeader before) {
            this.leaseId = leaseId;
            this.before = before;
        }

        @Override
        public void renewed(long seconds) {
            ttlSeconds = seconds;
            known = true;
            answer();
        }

        @Override
        public void refused(KvException reason) {
            if (!ended) {
                end();
                reply.fail(reason);
            }
        }

        LeaseKeepAliveResponse message() {
            return LeaseKeepAliveResponse.newBuilder()
                    .setHeader(before).setID(leaseId).setTTL(ttlSeconds).build();
        }
    }
}
