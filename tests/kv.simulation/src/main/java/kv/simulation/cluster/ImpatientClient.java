package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MemberUpdateResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.CallContext;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.simulation.world.ImpatientCall;

/// A client that soon gives up its requests: it cancels them, or lets their deadline pass
/// unnoticed. It sends small and large puts, and changes of a member that does not exist.
final class ImpatientClient {

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(800);
    /// The choices for the longest wait before giving up: about the time until a member's next
    /// turn, and about the time until a new leader is elected.
    private static final long[] PATIENCE_NS = {100_000, TimeUnit.SECONDS.toNanos(1)};
    private static final int LARGE_BYTES = 5_000;
    private static final long UNKNOWN_MEMBER_ID = 1;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private boolean stopped;

    private interface MarkedRequest<M extends MessageLite> {

        void send(Services services, CallContext call, String mark, Reply<M> reply);
    }

    ImpatientClient(Cluster cluster) {
        this.cluster = cluster;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster);
        sendNext();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
    }

    private void sendNext() {
        Machine machine = cluster.anyUp(random);
        if (stopped) {
            return;
        }
        if (machine != null && random.nextInt(8) == 0) {
            sendAndAbandon(machine, ImpatientClient::updateMember);
        } else if (machine != null) {
            sendAndAbandon(machine, this::put);
        }
        cluster.world().timeline().after(random.nextLong(PAUSE_NS), this::sendNext);
    }

    private <M extends MessageLite> void sendAndAbandon(Machine machine, MarkedRequest<M> request) {
        caller.call(machine, (services, patient, reply) -> {
            long patienceNs = random.nextLong(PATIENCE_NS[random.nextInt(PATIENCE_NS.length)]);
            boolean cancels = random.nextBoolean();
            var call = new ImpatientCall(
                    patient, cancels ? Long.MAX_VALUE : machine.nowNs() + patienceNs);
            if (cancels) {
                cluster.world().timeline().after(patienceNs, call::cancel);
            }
            request.send(services, call, cluster.checkers().givenUp().newMark(
                    () -> call.cancelled() || machine.nowNs() >= call.deadlineNs()), reply);
        }, new Caller.Outcome<M>(_ -> { }, _ -> { }));
    }

    private void put(Services services, CallContext call, String mark, Reply<PutResponse> reply) {
        String value = mark + "-".repeat(random.nextInt(4) == 0 ? LARGE_BYTES : 0);
        services.find(KvService.class).orElseThrow().put(call, PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("g")).setValue(ByteString.copyFromUtf8(value))
                .build(), reply);
    }

    private static void updateMember(
            Services services, CallContext call, String mark, Reply<MemberUpdateResponse> reply) {
        services.find(ClusterService.class).orElseThrow().memberUpdate(call,
                MemberUpdateRequest.newBuilder().setID(UNKNOWN_MEMBER_ID)
                        .addPeerURLs("http://" + mark + ":2380").build(), reply);
    }
}
