package kv.simulation.plant;

import java.util.Map;
import java.util.TreeMap;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.Member;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Loop;
import kv.member.service.lease.expiry.LeaseLoop;

/// A planted bug: a lease loop whose timers run on after its member has lost the leadership, and
/// whose revocations are then valid in any term.
final class DeposedLeaderExpiry implements Loop {

    private final Member member;
    private final LeaseLoop real;
    private final Map<Long, Long> deadlinesNs = new TreeMap<>();

    DeposedLeaderExpiry(Member member) {
        this.member = member;
        real = member.services().leases();
    }

    @Override
    public int doWork(long nowNs) {
        int work = real.doWork(nowNs);
        if (member.loops().raft().view().leads()) {
            deadlinesNs.clear();
            member.state().store().lessor().all()
                    .filter(lease -> real.remainingNs(lease) != Long.MAX_VALUE)
                    .forEach(lease -> deadlinesNs.put(lease.id(), nowNs + real.remainingNs(lease)));
        } else {
            deadlinesNs.keySet().stream().filter(id -> deadlinesNs.get(id) <= nowNs).toList()
                    .forEach(this::revoke);
        }
        return work;
    }

    private void revoke(long id) {
        deadlinesNs.remove(id);
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        command.getLeaseRevokeBuilder().setID(id);
        member.services().context().proposer()
                .proposeInternal(Runnable::run, command, PendingProposal.Waiter.NONE);
    }

    @Override
    public long nextDeadlineNs() {
        return real.nextDeadlineNs();
    }
}
