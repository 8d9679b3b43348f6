package kv.simulation.cluster;

import com.google.protobuf.MessageLite;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberPromoteResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.api.service.ClusterService;
import kv.api.service.Services;
import kv.simulation.world.SimulatedNetwork;
import kv.store.schema.MemberRow;

/// Replaces members: adds a spare machine, as a voter or as a learner that is promoted later, then
/// removes another member, whose machine becomes the spare. Each step starts with a member list and
/// adjusts the machines to it, because the response to the previous request may have been lost. In
/// some runs it only replaces members whose log is corrupt. Replicas are added first, and stay.
final class Administrator {

    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(9);

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private final boolean replaces;
    private long requests;
    private boolean over;
    private boolean joined;

    /// @param replaces whether to replace healthy members too
    Administrator(Cluster cluster, boolean replaces) {
        this.replaces = replaces;
        this.cluster = cluster;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster);
        next();
    }

    /// From now on, adds and removes no members, but still adjusts the machines to the member list.
    void end() {
        over = true;
    }

    /// Whether a new member has been started.
    boolean joined() {
        return joined;
    }

    private void next() {
        long mine = ++requests;
        cluster.world().timeline().after(random.nextLong(PAUSE_NS), () -> {
            cluster.world().timeline().after(TIMEOUT_NS, () -> nextAfter(mine));
            ask((service, call, reply) -> service.memberList(call,
                    MemberListRequest.newBuilder().setLinearizable(true).build(), reply),
                    (MemberListResponse answer) -> listed(answer, mine), mine);
        });
    }

    private void nextAfter(long request) {
        if (request == requests) {
            next();
        }
    }

    private interface ClusterRequest<M extends MessageLite> {

        void ask(ClusterService service, kv.api.service.CallContext call,
                kv.api.service.Reply<M> reply);
    }

    private <M extends MessageLite> void ask(
            ClusterRequest<M> request, Consumer<M> answered, long mine) {
        Machine machine = cluster.anyUp(random);
        if (machine != null) {
            caller.call(machine,
                    (services, call, reply) -> request.ask(service(services), call, reply),
                    new Caller.Outcome<M>(answer -> {
                        if (mine == requests) {
                            answered.accept(answer);
                        }
                    }, refusal -> nextAfter(mine)));
        }
    }

    private static ClusterService service(Services services) {
        return services.find(ClusterService.class).orElseThrow();
    }

    private static int machine(Member member) {
        return Integer.parseInt(URI.create(member.getPeerURLs(0)).getHost().substring(1));
    }

    private void listed(MemberListResponse answer, long mine) {
        fit(answer.getMembersList(), answer.getHeader().getClusterId());
        List<Member> members = answer.getMembersList().stream()
                .filter(member -> !cluster.isReplica(machine(member))).toList();
        Optional<Member> learner = members.stream().filter(Member::getIsLearner).findFirst();
        Optional<Machine> spare = unused(false);
        Optional<Machine> replica = unused(true);
        Optional<Member> corrupted = corrupted(answer.getMembersList());
        if (corrupted.isPresent()) {
            remove(corrupted.get(), mine);
        } else if (!over && replica.isPresent()) {
            add(replica.get(), mine);
        } else if (over || !replaces && complete(members)) {
            nextAfter(mine);
        } else if (learner.isPresent() && random.nextInt(4) > 0) {
            promote(learner.get(), mine);
        } else if (members.size() <= cluster.settings().members() && spare.isPresent()) {
            add(spare.get(), mine);
        } else {
            remove(members.get(random.nextInt(members.size())), mine);
        }
    }

    private Optional<Machine> unused(boolean replica) {
        return cluster.machines().stream().filter(machine -> !machine.provisioned()
                && cluster.isReplica(machine.number()) == replica).findFirst();
    }

    private Optional<Member> corrupted(List<Member> members) {
        LogCorruption corruption = cluster.corruption();
        return members.stream().filter(member ->
                corruption.detected() && member.getID() == corruption.victim()).findFirst();
    }

    /// Whether the cluster is complete. If so, the member with the corrupt log counts as replaced.
    private boolean complete(List<Member> members) {
        boolean complete = members.size() >= cluster.settings().members()
                && members.stream().noneMatch(Member::getIsLearner);
        if (complete && cluster.corruption().detected()) {
            cluster.corruption().replaced();
        }
        return complete;
    }

    /// Provisions a machine for each new member, and retires the machines of removed members.
    private void fit(List<Member> members, long clusterId) {
        for (Machine machine : cluster.machines()) {
            if (machine.provisioned()
                    && members.stream().noneMatch(member -> member.getID() == machine.id())) {
                machine.retire();
            }
        }
        for (Member member : members) {
            Machine machine = cluster.machines().get(machine(member));
            if (!machine.provisioned()) {
                cluster.world().trace().add("m" + machine.number() + " joins as "
                        + Long.toHexString(member.getID()));
                cluster.join(machine, row(member),
                        members.stream().map(Administrator::row).toList(), clusterId);
                joined = true;
            }
        }
    }

    private static MemberRow row(Member member) {
        return new MemberRow(member.getID(), member.getPeerURLsList(), member.getIsLearner(),
                member.getName(), member.getClientURLsList());
    }

    private void add(Machine spare, long mine) {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(SimulatedNetwork.url(spare.number()))
                .setIsLearner(cluster.isReplica(spare.number()) || random.nextInt(3) > 0).build();
        ask((service, call, reply) -> service.memberAdd(call, request, reply),
                (MemberAddResponse answer) -> {
                    cluster.world().trace().add("m" + spare.number() + " was added");
                    nextAfter(mine);
                }, mine);
    }

    private void promote(Member learner, long mine) {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(learner.getID()).build();
        ask((service, call, reply) -> service.memberPromote(call, request, reply),
                (MemberPromoteResponse answer) -> {
                    cluster.world().trace().add("m" + machine(learner) + " was promoted");
                    nextAfter(mine);
                }, mine);
    }

    private void remove(Member member, long mine) {
        MemberRemoveRequest request =
                MemberRemoveRequest.newBuilder().setID(member.getID()).build();
        ask((service, call, reply) -> service.memberRemove(call, request, reply),
                (MemberRemoveResponse answer) -> {
                    cluster.world().trace().add("m" + machine(member) + " was removed");
                    nextAfter(mine);
                }, mine);
    }
}
