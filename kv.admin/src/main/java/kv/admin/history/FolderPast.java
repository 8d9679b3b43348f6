package kv.admin.history;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kv.admin.frame.Blob;
import kv.admin.frame.Visit;
import kv.client.history.FolderHistory;
import kv.client.history.Period;
import kv.client.history.RevisionTimes;
import kv.client.history.TimeSpan;
import kv.client.keys.KeyRange;

/// Reads the changes of a folder. Stateless.
final class FolderPast {

    private static final int MAX_STEPS = 50;

    /// What one revision has done.
    ///
    /// @param key the first key that it has changed
    /// @param earliest it was not made before this time; missing if that is unknown
    /// @param latest it was made by this time; missing if that is unknown
    record Step(long revision, long created, long changed, long deleted, Blob key,
            Optional<String> earliest, Optional<String> latest) {
    }

    /// @param steps the newest first
    /// @param omitted whether there are older ones
    /// @param compacted the revision before which changes were removed; 0 if none were
    /// @param timesUnknown why no member has told the times
    record Changes(
            List<Step> steps, boolean omitted, long compacted, Optional<String> timesUnknown) {
    }

    private FolderPast() {
    }

    static Changes changes(Visit visit) {
        FolderHistory history = FolderHistory.read(visit.patientCluster(),
                KeyRange.prefix(visit.values().bytes("prefix")), new FolderHistory.Selection(
                        new Period(0, Math.max(0, visit.values().number("before", 1) - 1)),
                        MAX_STEPS, visit.values().flag("deletions")), _ -> { });
        RevisionTimes times = times(visit);
        return new Changes(history.steps().reversed().stream()
                .map(step -> step(step, times.timeOf(step.revision()))).toList(),
                history.omitted(), history.compacted(), times.unknown());
    }

    static RevisionTimes times(Visit visit) {
        return RevisionTimes.read(visit.members());
    }

    private static Step step(FolderHistory.Step step, Optional<TimeSpan> time) {
        return new Step(step.revision(), step.created(), step.changed(), step.deleted(),
                Blob.of(step.key()), time.flatMap(TimeSpan::earliest).map(Instant::toString),
                time.map(TimeSpan::latest).map(Instant::toString));
    }
}
