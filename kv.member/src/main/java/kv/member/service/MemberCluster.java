package kv.member.service;

import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberPromoteResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MemberUpdateResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.CallContext;
import kv.api.service.ClusterService;
import kv.api.service.Reply;
import kv.member.call.CallerIdentifier;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.MemberIds;
import kv.member.cluster.PeerUrls;
import kv.member.cluster.reconfiguration.PeerUrlSchemeCheck;
import kv.member.cluster.reconfiguration.Promotion;
import kv.member.cluster.reconfiguration.Reconfiguration;
import kv.member.cluster.reconfiguration.ReconfigurationRules;
import kv.member.loop.Clock;
import kv.raft.model.ConfChange.Kind;
import kv.store.auth.AccessCheck;
import kv.store.schema.MemberRow;

/// `etcdserverpb.Cluster`: lists and changes members. Any thread.
public final class MemberCluster implements ClusterService {

    private final ServiceContext context;
    private final Reconfiguration changes;
    private final Promotion promotion;
    private final Rules rules;

    /// The rules that a change must satisfy before it is proposed.
    ///
    /// @param strict whether `--strict-reconfig-check` is on
    /// @param reconfiguration the checks of that flag
    /// @param learners limits the number of learners
    /// @param schemes checks the URLs of transport plugins
    /// @param clock provides the time from which the ids of new members are derived
    public record Rules(boolean strict, ReconfigurationRules reconfiguration,
            LearnerLimit learners, PeerUrlSchemeCheck schemes, Clock clock) {
    }

    public MemberCluster(ServiceContext context, Reconfiguration changes, Promotion promotion,
            Rules rules) {
        this.context = context;
        this.changes = changes;
        this.promotion = promotion;
        this.rules = rules;
    }

    @Override
    public void memberList(
            CallContext call, MemberListRequest request, Reply<MemberListResponse> reply) {
        if (request.getLinearizable()) {
            context.reads().linearizable(call, () -> reply.complete(list()), reply::fail);
        } else {
            reply.complete(list());
        }
    }

    /// Creates a header without a revision, as in etcd's responses about members.
    private ResponseHeader header() {
        return context.headers().at(0);
    }

    private MemberListResponse list() {
        MemberListResponse.Builder answer =
                MemberListResponse.newBuilder().setHeader(header());
        context.cluster().membership().members()
                .forEach(member -> answer.addMembers(message(member)));
        return answer.build();
    }

    private static Member message(MemberRow member) {
        return Member.newBuilder()
                .setID(member.id())
                .setName(member.name())
                .addAllPeerURLs(member.peerUrls())
                .addAllClientURLs(member.clientUrls())
                .setIsLearner(member.learner())
                .build();
    }

    /// Adds a member. Its id depends on the current time, so a removed member can be added again
    /// with a different id.
    @Override
    public void memberAdd(
            CallContext call, MemberAddRequest request, Reply<MemberAddResponse> reply) {
        List<String> urls = PeerUrls.sorted(request.getPeerURLsList());
        if (!PeerUrls.valid(urls)) {
            throw new KvException(ErrorCode.MEMBER_BAD_URLS);
        }
        context.viewFor(call, AccessCheck::root);
        checkSchemes(urls);
        if (rules.strict()) {
            rules.reconfiguration().checkAdd(
                    context.cluster().membership(), request.getIsLearner());
        }
        long seconds = TimeUnit.MILLISECONDS.toSeconds(rules.clock().unixMs());
        MemberRow member = new MemberRow(MemberIds.member(urls, Long.toString(seconds)), urls,
                request.getIsLearner(), "", List.of());
        rules.learners().check(context.cluster().membership(), member);
        changes.propose(member.learner() ? Kind.ADD_LEARNER : Kind.ADD_VOTER, member.id(),
                rules.learners().addition(member), call, new Change<>(reply,
                        members -> MemberAddResponse.newBuilder().setHeader(header())
                                .setMember(message(member)).addAllMembers(members).build()));
    }

    private void checkSchemes(List<String> urls) {
        rules.schemes().check(urls, context.cluster().membership().members().stream()
                .flatMap(member -> member.peerUrls().stream()).toList());
    }

    @Override
    public void memberRemove(
            CallContext call, MemberRemoveRequest request, Reply<MemberRemoveResponse> reply) {
        if (rules.strict()) {
            rules.reconfiguration().checkRemove(context.cluster().membership(), request.getID());
        }
        changes.propose(Kind.REMOVE, request.getID(), new byte[0], call, new Change<>(reply,
                members -> MemberRemoveResponse.newBuilder()
                        .setHeader(header()).addAllMembers(members).build()));
    }

    @Override
    public void memberUpdate(
            CallContext call, MemberUpdateRequest request, Reply<MemberUpdateResponse> reply) {
        if (!PeerUrls.valid(request.getPeerURLsList())) {
            throw new KvException(ErrorCode.MEMBER_BAD_URLS);
        }
        context.viewFor(call, AccessCheck::root);
        checkSchemes(request.getPeerURLsList());
        MemberRow member = new MemberRow(
                request.getID(), request.getPeerURLsList(), false, "", List.of());
        changes.propose(Kind.UPDATE, member.id(), member.encode(), call, new Change<>(reply,
                members -> MemberUpdateResponse.newBuilder()
                        .setHeader(header()).addAllMembers(members).build()));
    }

    @Override
    public void memberPromote(
            CallContext call, MemberPromoteRequest request, Reply<MemberPromoteResponse> reply) {
        Optional<String> token = CallerIdentifier.token(call);
        promotion.promote(call, request.getID(), token).whenCompleteAsync((members, failure) -> {
            if (failure == null) {
                reply.complete(MemberPromoteResponse.newBuilder().setHeader(header())
                        .addAllMembers(messages(members)).build());
            } else {
                reply.fail(refusal(failure));
            }
        }, call.loop());
    }

    private static KvException refusal(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause instanceof KvException refusal ? refusal
                : new KvException(StatusCode.UNKNOWN, String.valueOf(cause.getMessage()));
    }

    private static List<Member> messages(List<MemberRow> members) {
        return members.stream().map(MemberCluster::message).toList();
    }

    private record Change<M extends MessageLite>(
            Reply<M> reply, Function<List<Member>, M> answer) implements Reconfiguration.Outcome {

        @Override
        public void changed(List<MemberRow> members) {
            reply.complete(answer.apply(messages(members)));
        }

        @Override
        public void refused(KvException refusal) {
            reply.fail(refusal);
        }
    }
}
