package kv.member.upkeep.space;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.cluster.version.ReportedProgram;
import kv.member.consensus.apply.EngineLoop;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.member.service.Quota;
import kv.member.storage.growth.DataGrowth;
import kv.member.upkeep.CompactionSchedule;
import kv.member.upkeep.timeline.RevisionSampler;
import kv.store.file.FileAccess;
import kv.store.mvcc.MvccStore;

/// Connects the components of `--auto-compaction-mode space` to a member.
public record SpaceCompactionMode(
        MvccStore store, Quota quota, DataGrowth growth, MemberSurvey survey, EngineLoop engine) {

    private static final double MAX_UNSYNCED_FRACTION = 0.02;

    /// Creates the schedule, and makes compactions hurry while this member's quota is full.
    public CompactionSchedule schedule(
            Duration retention, BooleanSupplier leads, RevisionSampler times) {
        growth.hurryAlsoWhile(() -> localQuotaUsage().fraction() >= SpaceUsage.FULL_FRACTION);
        return new SpaceCompactionSchedule(retention, new SpaceCompactionSchedule.Dependencies(
                store, leads, this::measure, times::revisionBefore));
    }

    /// Measures the usage of all quotas and of the heap for data. May sync the engine first:
    /// RocksDB compresses new values only at a sync, and until then they would overstate the usage.
    private List<SpaceUsage> measure() {
        SpaceUsage own = localQuotaUsage();
        if (own.fraction() >= SpaceCompactionSchedule.TARGET_FRACTION
                && own.fractionOf(store.committer().unsyncedBytes()) >= MAX_UNSYNCED_FRACTION) {
            engine.syncAndMeasure();
        }
        return Stream.of(quotaUsages(id -> true), Stream.of(memoryUsage()), learnerMemoryUsages())
                .flatMap(usages -> usages).toList();
    }

    /// Each learner counts separately, because the schedule gives up on a limit that the live data
    /// exceeds, and must then still make room for the voters.
    private Stream<SpaceUsage> learnerMemoryUsages() {
        return growth.capacity().learnerLimits().entrySet().stream().map(limit -> new SpaceUsage(
                "memory for data of learner %x".formatted(limit.getKey()),
                new ReportedProgram.Capacity(limit.getValue(), growth.capacity().neededBytes()),
                growth.rowsInHeap(), OptionalLong.of(store.view().compactRevision())));
    }

    /// Creates the loop for kvd-engine that records whether this member has raised the alarm
    /// `NOSPACE`.
    ///
    /// @param chosen whether the member's compaction mode is `space`. The loop then also clears the
    ///     alarm.
    public Loop alarmLoop(boolean chosen, FileAccess files, Path dataDirectory) {
        var alarm = new LocalNoSpaceAlarm(quota, files, dataDirectory);
        return PeriodicLoop.every(SpaceCompactionSchedule.CHECK_INTERVAL_NS,
                unused -> alarm.check(!growth.isReplaying(),
                        chosen && memoryUsage().fraction() < SpaceUsage.FULL_FRACTION
                                && quotaUsages(survey::isVoter).allMatch(fill ->
                                        fill.fraction() - fill.fractionOf(quota.exemptBytes())
                                                < SpaceUsage.FULL_FRACTION)))
                .atClose(() -> alarm.check(!growth.isReplaying(), false));
    }

    private SpaceUsage localQuotaUsage() {
        OptionalLong released = engine.releasedRevision();
        return new SpaceUsage("quota of this member", quota.room(), true, released);
    }

    private Stream<SpaceUsage> quotaUsages(LongPredicate countsMember) {
        return Stream.concat(Stream.of(localQuotaUsage()),
                survey.programs().byMemberId().entrySet().stream()
                        .filter(member -> countsMember.test(member.getKey()))
                        .map(member -> SpaceUsage.ofQuota(member.getKey(), member.getValue()))
                        .flatMap(Optional::stream));
    }

    /// The usage of the heap for data. It reflects every finished compaction, because a compaction
    /// has released its memory when it ends.
    private SpaceUsage memoryUsage() {
        var room = new ReportedProgram.Capacity(growth.capacity().limitBytes(),
                growth.capacity().neededBytes());
        return new SpaceUsage("memory for data", room, growth.rowsInHeap(),
                OptionalLong.of(store.view().compactRevision()), growth.capacity().borrowedBytes());
    }
}
