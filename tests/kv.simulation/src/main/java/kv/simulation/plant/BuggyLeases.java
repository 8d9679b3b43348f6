package kv.simulation.plant;

import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.member.Member;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.command.CommandPayload;
import kv.member.loop.Loop;
import kv.raft.model.Entry;
import kv.raft.model.Ready;
import kv.simulation.checker.ForwardingOutputs;

/// Planted bugs that make lease expiry and renewal depend on the progress of the apply loop.
final class BuggyLeases {

    private BuggyLeases() {
    }

    /// Creates a wrapper that passes revocations to the log without their decoded command.
    static RaftOutputs hidesRevocations(RaftOutputs real) {
        return new ForwardingOutputs(real) {
            @Override
            public void write(Ready.Persist write) {
                super.write(new Ready.Persist(write.sequence(), write.change(), write.hardState(),
                        write.snapshot(), write.entries().stream().map(BuggyLeases::hide).toList(),
                        write.messages()));
            }
        };
    }

    private static Entry hide(Entry entry) {
        if (entry.payload() instanceof CommandPayload command
                && command.decoded().hasLeaseRevoke()) {
            return new Entry(entry.term(), entry.index(), entry.kind(),
                    CommandPayload.ofBytes(command.bytes()));
        }
        return entry;
    }

    /// Runs the lease loop only while the member has applied all committed entries.
    static final class ExpiryBehindApply implements PlantedBug {

        @Override
        public Loop leases(Member member) {
            Loop real = member.services().leases();
            return new Loop() {
                @Override
                public int doWork(long nowNs) {
                    return member.state().store().view().appliedIndex()
                            < member.loops().raft().commitIndex() ? 0 : real.doWork(nowNs);
                }

                @Override
                public long nextDeadlineNs() {
                    return real.nextDeadlineNs();
                }
            };
        }
    }

    /// Begins each renewal with a linearizable read.
    static final class RenewalBehindApply implements PlantedBug {

        @Override
        @SuppressWarnings("unchecked")
        public Services services(Services real) {
            LeaseService leases = real.find(LeaseService.class).orElseThrow();
            KvService kv = real.find(KvService.class).orElseThrow();
            return real.with(LeaseService.class,
                    BuggyServices.instead(LeaseService.class, leases, (_, method, args) -> {
                        Object result = BuggyServices.call(leases, method, args);
                        return result instanceof RequestSink<?> sink
                                ? new RenewalAfterRead(kv, (CallContext) args[0],
                                        (RequestSink<LeaseKeepAliveRequest>) sink) : result;
                    }));
        }
    }

    private record RenewalAfterRead(KvService kv, CallContext call,
            RequestSink<LeaseKeepAliveRequest> real) implements RequestSink<LeaseKeepAliveRequest> {

        @Override
        public void next(LeaseKeepAliveRequest request) {
            var read = RangeRequest.newBuilder().setKey(request.toByteString()).build();
            kv.range(call, read, new Reply<>() {
                @Override
                public void complete(RangeResponse response) {
                    real.next(request);
                }

                @Override
                public void fail(KvException refusal) {
                    // the renewal is lost
                }
            });
        }

        @Override
        public void halfClosed() {
            // the stream stays open, because a renewal may still wait for its read
        }
    }
}
