package kv.member.service;

import static kv.member.cluster.version.LeaderPreference.NO_PRIORITY;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.LeaderPreference.OperatorChoice;

/// Who should lead, by the members' priorities and by what outranks them. Any thread.
///
/// An operator's transfer looks like any other to its target. So the member that has served
/// `move-leader` reports the choice, and the new leader remembers it for its term.
public final class LeaderPriorities {

    private final long selfId;
    private final long priority;
    private final BooleanSupplier healthy;
    private final Supplier<Map<Long, LeaderPreference>> reports;
    private final Supplier<List<Long>> unreachedIds;
    private OperatorChoice choice = OperatorChoice.NONE;
    /// The newest term for which another member has reported this one as the operator's choice.
    private long chosenTerm;
    private boolean stopping;

    /// @param priority this member's, if it has one
    /// @param healthy whether this member's data is up to date and not contradicted
    /// @param reports by id, of the members that responded when they were last asked
    /// @param unreachedIds of the members that did not respond
    public LeaderPriorities(long selfId, OptionalLong priority, BooleanSupplier healthy,
            Supplier<Map<Long, LeaderPreference>> reports, Supplier<List<Long>> unreachedIds) {
        this.selfId = selfId;
        this.priority = priority.orElse(NO_PRIORITY);
        this.healthy = healthy;
        this.reports = reports;
        this.unreachedIds = unreachedIds;
    }

    /// What this member reports to the others.
    public synchronized LeaderPreference local() {
        boolean fit = priority != NO_PRIORITY && !stopping && healthy.getAsBoolean();
        return new LeaderPreference(priority, fit, choice, unreachedIds.get());
    }

    /// Orders the successors of a leader that must leave; the highest is the best. A member without
    /// a priority is never passed over, so all ranks are equal by default.
    public long rank(long id) {
        Map<Long, LeaderPreference> all = reports.get();
        LeaderPreference report = all.get(id);
        if (report != null && report.priority() == NO_PRIORITY) {
            return all.values().stream().mapToLong(LeaderPreference::priority)
                    .reduce(priority, Math::max);
        }
        return report != null && report.fit() ? report.priority() : NO_PRIORITY;
    }

    /// Whether a member is fit to lead, and has a higher priority than this one.
    boolean isPreferred(long id) {
        LeaderPreference report = reports.get().getOrDefault(id, LeaderPreference.NONE);
        return report.fit() && report.priority() > priority;
    }

    /// The members that respond to this member, but would lose their leader if the candidate led.
    /// Either end may report the broken link, so a member that reports nothing is protected too.
    List<Long> cutOffBy(long candidateId) {
        Map<Long, LeaderPreference> all = reports.get();
        List<Long> unreached = all.getOrDefault(candidateId, LeaderPreference.NONE).unreachedIds();
        return all.keySet().stream().filter(id -> unreached.contains(id)
                || all.get(id).unreachedIds().contains(candidateId)).toList();
    }

    /// Notes whether an operator has chosen this member, before the reporting member may stop.
    public synchronized void onReports() {
        chosenTerm = reports.get().values().stream().map(LeaderPreference::choice)
                .filter(reported -> reported.memberId() == selfId)
                .mapToLong(OperatorChoice::term).reduce(chosenTerm, Math::max);
    }

    /// Runs a step towards a transfer by priority, unless something outranks it in this term. The
    /// lock keeps that transfer from replacing one of an operator or a stop.
    synchronized void unlessOutranked(long term, Runnable step) {
        if (local().fit() && chosenTerm < term && choice.term() < term) {
            step.run();
        }
    }

    synchronized void onMoveRequested(OperatorChoice requested) {
        choice = requested;
    }

    /// Replaces a requested choice with its result, unless there is a later request.
    synchronized void onMoveEnded(OperatorChoice requested, OperatorChoice result) {
        if (choice.equals(requested)) {
            choice = result;
        }
    }

    synchronized void onStopping() {
        stopping = true;
    }
}
