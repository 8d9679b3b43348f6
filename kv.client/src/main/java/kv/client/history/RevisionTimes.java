package kv.client.history;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.RevisionTimesReport;
import kv.client.local.MemberCalls;

/// The approximate times at which revisions were made. Each kvd member keeps its own record, which
/// is imprecise for the times when it was away; the most exact answer of any member is used.
/// Immutable.
public final class RevisionTimes {

    /// Members keep the time of an old revision only to a precision of about its age divided by
    /// this number.
    private static final int AGE_PRECISION_DIVISOR = 25;

    private final List<MemberRevisionTimes> members;
    private final String missingReasons;

    RevisionTimes(List<MemberRevisionTimes> members, String missingReasons) {
        this.members = members;
        this.missingReasons = missingReasons;
    }

    /// Asks all members. The caller blocks for a short time.
    ///
    /// @throws KvException if the login is refused
    public static RevisionTimes read(MemberCalls calls) {
        var answers = calls.askAll("revision-times", MemberCalls.NO_REQUEST,
                RevisionTimesReport.class, (unused, report) -> MemberRevisionTimes.of(report));
        return new RevisionTimes(answers.values(), answers.missingAnswers().stream()
                .map(unknown -> unknown.member() + ": " + unknown.reason())
                .collect(Collectors.joining("; ")));
    }

    /// Creates an instance without times, for when they could not be read.
    public static RevisionTimes unknown(String reason) {
        return new RevisionTimes(List.of(), reason);
    }

    /// Why no times are known; empty if a member has reported its times.
    public Optional<String> unknown() {
        return members.isEmpty() ? Optional.of(missingReasons) : Optional.empty();
    }

    /// When a revision was made; empty if no member knows it.
    public Optional<TimeSpan> timeOf(long revision) {
        return members.stream().flatMap(member -> member.timeOf(revision).stream())
                .min(Comparator.comparing(TimeSpan::length));
    }

    /// Finds the last revision that was certainly made by a time. So a change that was made after
    /// that time is never part of it.
    ///
    /// @param time computes the time, given the current time of a member
    /// @param zone for the times in an error
    /// @throws KvException if no member knows the revision precisely enough
    long revisionAt(UnaryOperator<Instant> time, ZoneId zone) {
        MemberRevisionTimes best = members.stream()
                .min(Comparator.comparing(
                        member -> member.revisionAt(time.apply(member.now())).uncertainty()))
                .orElseThrow(() ->
                        refusal("no member knows the times of revisions (" + missingReasons + ")"));
        Instant wanted = time.apply(best.now());
        if (wanted.isAfter(best.now())) {
            throw refusal(TimeSpan.text(wanted, zone) + " is in the future");
        }
        MemberRevisionTimes.RevisionEstimate found = best.revisionAt(wanted);
        Duration allowed = TimeSpan.MAX_POINT_LENGTH.plus(
                Duration.between(wanted, best.now()).dividedBy(AGE_PRECISION_DIVISOR));
        if (found.revision() > 0 && found.uncertainty().compareTo(allowed) <= 0) {
            return found.revision();
        }
        throw refusal("no member knows the revision of " + TimeSpan.text(wanted, zone) + " ("
                + found.nextSpan().map(next -> "revisions " + (found.revision() + 1) + " to "
                        + next.getKey() + " were made " + next.getValue().inWords(zone))
                        .orElse("they may lack revisions after " + found.revision()) + ")");
    }

    private static KvException refusal(String reason) {
        return new KvException(
                StatusCode.FAILED_PRECONDITION, reason + ": name a revision instead");
    }
}
