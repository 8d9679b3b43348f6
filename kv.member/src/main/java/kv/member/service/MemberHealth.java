package kv.member.service;

import java.util.function.BooleanSupplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.health.HealthCheckRequest;
import kv.api.pb.health.HealthCheckResponse;
import kv.api.pb.health.HealthCheckResponse.ServingStatus;
import kv.api.pb.health.HealthListRequest;
import kv.api.pb.health.HealthListResponse;
import kv.api.service.CallContext;
import kv.api.service.HealthService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;

/// `grpc.health.v1.Health`: reports `SERVING`, like etcd, unless the member withholds its data. A
/// member without a leader still serves serializable reads and watches; if it reported an error,
/// clients would disconnect from all members during every election. Any thread.
public record MemberHealth(BooleanSupplier withholdsData) implements HealthService {

    @Override
    public void check(
            CallContext call, HealthCheckRequest request, Reply<HealthCheckResponse> reply) {
        if (!request.getService().isEmpty()) {
            throw new KvException(StatusCode.NOT_FOUND, "unknown service");
        }
        reply.complete(answer(status()));
    }

    /// Sends the status once and keeps the stream open. Nothing follows: the gate ends and refuses
    /// this stream like any other while the member withholds its data.
    @Override
    public void watch(
            CallContext call, HealthCheckRequest request, ReplyStream<HealthCheckResponse> reply) {
        reply.next(answer(request.getService().isEmpty()
                ? ServingStatus.SERVING : ServingStatus.SERVICE_UNKNOWN));
    }

    /// Lists the statuses. The only entry has an empty name and stands for the whole server.
    @Override
    public void list(
            CallContext call, HealthListRequest request, Reply<HealthListResponse> reply) {
        reply.complete(HealthListResponse.newBuilder()
                .putStatuses("", answer(status())).build());
    }

    private ServingStatus status() {
        return withholdsData.getAsBoolean() ? ServingStatus.NOT_SERVING : ServingStatus.SERVING;
    }

    private static HealthCheckResponse answer(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
