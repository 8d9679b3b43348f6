package kv.member.upkeep.space;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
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

/// Connects the parts of the mode `space` to a member.
public record SpaceMode(MvccStore store, Quota quota, DataGrowth growth, MemberSurvey survey) {

    /// Creates the schedule, and makes compactions hurry while this member's quota is full.
    public CompactionSchedule schedule(
            Duration retention, BooleanSupplier leads, RevisionSampler times) {
        growth.hurryAlsoWhile(() -> Fill.share(quota.room()) >= Fill.FULL);
        return new SpaceSchedule(retention,
                new SpaceSchedule.Observed(store, leads, this::fills, times::revisionBefore));
    }

    /// Creates the task of kvd-engine that notes this member's alarm.
    ///
    /// @param chosen whether the member has this mode. The task then clears the alarm, and measures
    ///     the engine, which may release space long after the last write.
    public Loop alarm(boolean chosen, EngineLoop engine, FileAccess files, Path dataDirectory) {
        var alarm = new OwnAlarm(quota, files, dataDirectory);
        return Periodic.every(SpaceSchedule.CHECK_NS, _ -> {
            if (chosen) {
                engine.measure();
            }
            alarm.check(!growth.replaying(),
                    chosen && fills().stream().allMatch(fill -> fill.share() < Fill.FULL));
        }).atClose(() -> alarm.check(!growth.replaying(), false));
    }

    private List<Fill> fills() {
        var memory = new Program.Room(growth.room().limitBytes(), growth.room().neededBytes());
        return List.of(Fill.ofQuotas(quota.room(), survey.programs()),
                new Fill("memory for data", memory, growth.rowsInHeap()));
    }
}
