package kv.member.upkeep.space;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.cluster.version.Program;
import kv.member.consensus.apply.EngineLoop;
import kv.member.loop.Loop;
import kv.member.loop.Periodic;
import kv.member.service.Quota;
import kv.member.storage.growth.DataGrowth;
import kv.member.upkeep.CompactionSchedule;
import kv.member.upkeep.timeline.RevisionSampler;
import kv.store.file.FileAccess;
import kv.store.mvcc.MvccStore;

/// Connects the components of `--auto-compaction-mode space` to a member.
public record SpaceMode(
        MvccStore store, Quota quota, DataGrowth growth, MemberSurvey survey, EngineLoop engine) {

    private static final double MAX_UNSYNCED = 0.02;

    /// Creates the schedule, and makes compactions hurry while this member's quota is full.
    public CompactionSchedule schedule(
            Duration retention, BooleanSupplier leads, RevisionSampler times) {
        growth.hurryAlsoWhile(() -> ownQuota().share() >= Fill.FULL);
        return new SpaceSchedule(retention,
                new SpaceSchedule.Observed(store, leads, this::measure, times::revisionBefore));
    }

    /// Measures the usage of all quotas and of the heap for data. May sync the engine first:
    /// RocksDB compresses new values only at a sync, and until then they would overstate the usage.
    private List<Fill> measure() {
        Fill own = ownQuota();
        if (own.share() >= SpaceSchedule.TARGET
                && own.shareOf(store.committer().unsyncedBytes()) >= MAX_UNSYNCED) {
            engine.syncAndMeasure();
        }
        return Stream.concat(quotas(), Stream.of(memory())).toList();
    }

    /// Creates the loop for kvd-engine that records whether this member has raised the alarm
    /// `NOSPACE`.
    ///
    /// @param chosen whether the member's compaction mode is `space`. The loop then also clears the
    ///     alarm.
    public Loop alarm(boolean chosen, FileAccess files, Path dataDirectory) {
        var alarm = new OwnAlarm(quota, files, dataDirectory);
        return Periodic.every(SpaceSchedule.CHECK_NS, _ -> alarm.check(!growth.replaying(),
                chosen && memory().share() < Fill.FULL && quotas().allMatch(
                        fill -> fill.share() - fill.shareOf(quota.exemptBytes()) < Fill.FULL)))
                .atClose(() -> alarm.check(!growth.replaying(), false));
    }

    private Fill ownQuota() {
        OptionalLong released = engine.releasedRevision();
        return new Fill("quota of this member", quota.room(), true, released);
    }

    private Stream<Fill> quotas() {
        return Stream.concat(Stream.of(ownQuota()), survey.programs().known().entrySet().stream()
                .flatMap(member -> Fill.ofQuota(member.getKey(), member.getValue()).stream()));
    }

    /// The usage of the heap for data. It reflects every finished compaction, because a compaction
    /// has released its memory when it ends.
    private Fill memory() {
        var room = new Program.Room(growth.room().limitBytes(), growth.room().neededBytes());
        return new Fill("memory for data", room, growth.rowsInHeap(),
                OptionalLong.of(store.view().compactRevision()));
    }
}
