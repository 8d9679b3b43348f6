package kv.admin.members;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.admin.cluster.Ids;
import kv.admin.cluster.Readings;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.service.ClusterService;
import kv.api.service.MaintenanceService;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.safety.GraveAction;
import kv.client.safety.PeerSchemeCheck;

/// Changes of the membership, made by the cluster with the rights of the user. Stateless.
final class Membership {

    /// A new member.
    ///
    /// @param command how to start it
    /// @param preparation what to do before the command, or instead of it; only with TLS
    record Added(String id, String command, Optional<String> preparation) {
    }

    /// The members after a change.
    ///
    /// @param sentence what has changed
    record Changed(String sentence) {
    }

    private Membership() {
    }

    static Confirmation confirmAddition(Visit visit) {
        String name = visit.values().text("name");
        requireFreeName(name, members(visit));
        if (visit.values().flag("learner")) {
            return Confirmation.of(GraveAction.ADD_LEARNER.question(name));
        }
        return new Confirmation(
                GraveAction.addingVoterTo(Readings.view(visit)).question(name), name, List.of());
    }

    static Added add(Visit visit) {
        String name = visit.values().text("name");
        List<Member> present = members(visit);
        requireFreeName(name, present);
        List<String> urls = Stream.of(visit.values().text("peerUrls").split("[,\\s]+"))
                .filter(url -> !url.isEmpty()).toList();
        if (PeerSchemeCheck.lacksTls(urls, present)) {
            throw Refusal.invalid(PeerSchemeCheck.ADVICE);
        }
        MemberAddResponse added = visit.ask(ClusterService.class, ClusterService::memberAdd,
                MemberAddRequest.newBuilder().addAllPeerURLs(urls)
                        .setIsLearner(visit.values().flag("learner")).build());
        return added(new StartSteps(name, added.getMember(), added.getMembersList()));
    }

    /// The cluster learns a member's name only at its first start, so the request must repeat it.
    static Added start(Visit visit) {
        long id = Ids.parse(visit, "id");
        List<Member> present = members(visit);
        Member added = present.stream()
                .filter(member -> member.getID() == id && member.getName().isEmpty()).findFirst()
                .orElseThrow(() -> new Refusal(404, "No member " + Long.toHexString(id)
                        + " waits for its first start."));
        String typed = visit.values().text("name");
        String name = typed.isEmpty() ? Long.toHexString(id) : typed;
        requireFreeName(name, present);
        return added(new StartSteps(name, added, present));
    }

    private static Added added(StartSteps steps) {
        return new Added(
                Long.toHexString(steps.added().getID()), steps.command(), steps.preparation());
    }

    /// Linearizable, because a member refuses to start with an outdated list.
    private static List<Member> members(Visit visit) {
        return visit.ask(ClusterService.class, ClusterService::memberList,
                MemberListRequest.newBuilder().setLinearizable(true).build()).getMembersList();
    }

    private static void requireFreeName(String name, List<Member> members) {
        if (!name.matches("[\\w.-]+")) {
            throw Refusal.invalid("The name may contain letters, digits, '.', '-' and '_'.");
        }
        if (members.stream().anyMatch(member -> member.getName().equals(name))) {
            throw new Refusal(409, "A member has the name " + name + " already. Choose another"
                    + " name, or remove that member first.");
        }
    }

    static Changed promote(Visit visit) {
        MemberView learner = Ids.member(Readings.view(visit), visit);
        visit.ask(ClusterService.class, ClusterService::memberPromote,
                MemberPromoteRequest.newBuilder().setID(learner.id()).build());
        return new Changed(learner.shownName() + " has a vote now.");
    }

    static Confirmation confirmRemoval(Visit visit) {
        String name = Ids.member(Readings.view(visit), visit).shownName();
        return new Confirmation(GraveAction.REMOVE_MEMBER.question(name), name, List.of());
    }

    static Changed remove(Visit visit) {
        MemberView member = Ids.member(Readings.view(visit), visit);
        visit.ask(ClusterService.class, ClusterService::memberRemove,
                MemberRemoveRequest.newBuilder().setID(member.id()).build());
        return new Changed(member.shownName() + " is no longer a member.");
    }

    /// Only the leader itself can transfer the leadership.
    static Changed moveLeader(Visit visit) {
        ClusterView view = Readings.view(visit);
        MemberView next = Ids.member(view, visit);
        MemberView leader = view.member(view.leaderId())
                .filter(member -> !member.clientUrls().isEmpty())
                .orElseThrow(() -> new Refusal(409, "There is no leader that could be asked."));
        visit.member(leader.clientUrls().getFirst()).ask(MaintenanceService.class,
                MaintenanceService::moveLeader,
                MoveLeaderRequest.newBuilder().setTargetID(next.id()).build());
        return new Changed(next.shownName() + " leads now.");
    }
}
