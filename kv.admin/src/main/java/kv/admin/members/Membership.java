package kv.admin.members;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.admin.cluster.Ids;
import kv.admin.cluster.Readings;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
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
        if (visit.values().flag("learner")) {
            return Confirmation.of(GraveAction.ADD_LEARNER.question(name));
        }
        return new Confirmation(
                GraveAction.addingVoterTo(Readings.view(visit)).question(name), name, List.of());
    }

    static Added add(Visit visit) {
        String name = visit.values().text("name");
        if (!name.matches("[\\w.-]+")) {
            throw Refusal.invalid("The name may contain letters, digits, '.', '-' and '_'.");
        }
        List<String> urls = Stream.of(visit.values().text("peerUrls").split("[,\\s]+"))
                .filter(url -> !url.isEmpty()).toList();
        MemberListResponse present = visit.ask(ClusterService.class, ClusterService::memberList,
                MemberListRequest.getDefaultInstance());
        if (PeerSchemeCheck.lacksTls(urls, present.getMembersList())) {
            throw Refusal.invalid(PeerSchemeCheck.ADVICE);
        }
        MemberAddResponse added = visit.ask(ClusterService.class, ClusterService::memberAdd,
                MemberAddRequest.newBuilder().addAllPeerURLs(urls)
                        .setIsLearner(visit.values().flag("learner")).build());
        var steps = new StartSteps(name, added.getMember(), added.getMembersList());
        return new Added(Long.toHexString(added.getMember().getID()), steps.command(),
                steps.preparation());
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
