package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.service.CallContext;
import kv.api.service.Reply;

/// One `Campaign` call. If the candidate already has a key in the queue, the key keeps its place
/// and gets the new value. Confined to the call's event loop.
final class Campaign extends QueuedCall<CampaignResponse> {

    private final CampaignRequest request;

    Campaign(LocalServices.Backend backend, CallContext call, CampaignRequest request,
            Reply<CampaignResponse> reply) {
        super(backend, call, request.getName(), reply);
        this.request = request;
    }

    @Override
    ByteString value(ByteString present) {
        return request.getValue();
    }

    @Override
    CampaignResponse response(QueuePosition place, ResponseHeader header) {
        return CampaignResponse.newBuilder().setHeader(place.header())
                .setLeader(LeaderKey.newBuilder().setName(request.getName()).setKey(place.key())
                        .setLease(place.lease()).setRev(place.createRevision()))
                .build();
    }

    @Override
    KvException keyLostError() {
        return LeaderKeys.notLeader();
    }
}
