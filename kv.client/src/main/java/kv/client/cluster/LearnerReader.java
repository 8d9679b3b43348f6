package kv.client.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import kv.api.report.JoinStatusReport;
import kv.api.report.ReportJson;
import kv.api.service.ClientCall;
import kv.api.spi.client.ClientSession;

/// Uses kvd's own calls to find the state of each learner. Also finds whether a member runs kvd, if
/// that changes how much of its quota counts as used. A cluster without such members gets no call.
/// The caller blocks.
record LearnerReader(ClientSession session, Supplier<ClientCall> call) {

    /// The smallest visible difference in quota usage, which is shown in whole percent.
    private static final double MIN_VISIBLE_FRACTION = 0.01;

    /// Returns the members, with a [LearnerState] for each learner whose state kvd reports.
    List<MemberView> describe(List<MemberView> members, long leaderId) {
        Optional<MemberView> leader =
                members.stream().filter(member -> member.id() == leaderId).findFirst();
        return members.stream().map(member -> !member.learner() ? member
                : member.with(member.name().isEmpty()
                        ? leader.flatMap(known -> askLeaderForLag(member, known))
                        : askLearner(member)))
                .map(this::withQuotaRule).toList();
    }

    private MemberView withQuotaRule(MemberView member) {
        double unused = member.quotaUsed() - member.countingInUse().quotaUsed();
        return !Verdict.isFull(member) && unused < MIN_VISIBLE_FRACTION ? member
                : ask(member, "members", object -> member.countingInUse()).orElse(member);
    }

    private Optional<LearnerState> askLearner(MemberView learner) {
        return ask(learner, "join", json -> ReportJson.read(json, JoinStatusReport.class))
                .filter(join -> join.state() != null && !join.state().isEmpty())
                .map(join -> new LearnerState(join.state(), join.error(), join.nextStep(),
                        OptionalLong.empty(), ReplicaLag.of(join)));
    }

    /// Asks the leader for a learner's lag, because a learner publishes its name and its URLs only
    /// when it has caught up.
    private Optional<LearnerState> askLeaderForLag(MemberView learner, MemberView leader) {
        return ask(leader, "learners", json -> !json.has(learner.hexId()) ? null : new LearnerState(
                "joining", "", "", OptionalLong.of(json.get(learner.hexId()).getAsLong()),
                Optional.empty()));
    }

    private <T> Optional<T> ask(MemberView member, String name, Function<JsonObject, T> read) {
        try {
            return member.clientUrls().stream().findFirst()
                    .filter(unused -> member.status().isPresent())
                    .map(url -> session.post(
                            url, "/kvd/" + name + "?member=" + member.hexId(), "{}", call.get()))
                    .map(text -> JsonParser.parseString(text).getAsJsonObject()).map(read);
        } catch (RuntimeException etcdOrEarlierKvd) { // a refusal, or one of Gson's many kinds
            return Optional.empty();
        }
    }
}
