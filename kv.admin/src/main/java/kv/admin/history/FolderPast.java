package kv.admin.history;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kv.admin.frame.Blob;
import kv.admin.frame.Visit;
import kv.client.history.FolderHistory;
import kv.client.history.RevisionPeriod;
import kv.client.history.RevisionTimes;
import kv.client.history.TimeSpan;
import kv.client.keys.KeyRange;

/// Lists the revisions that have changed a folder, for the console. Stateless.
final class FolderPast {

    private static final int MAX_STEPS = 50;

    /// The numbers of keys that one revision has created, changed and deleted.
    ///
    /// @param key the first key that the revision has changed
    /// @param earliest the revision was not made before this time; missing if that is unknown
    /// @param latest the revision was made by this time; missing if that is unknown
    record Step(long revision, long created, long changed, long deleted, Blob key,
            Optional<String> earliest, Optional<String> latest) {
    }

    /// @param steps one for each revision, the newest first
    /// @param omitted whether there are older revisions than those listed
    /// @param compacted the revision before which changes were removed; 0 if none were
    /// @param timesUnknown why no member has reported the times of revisions
    record Changes(
            List<Step> steps, boolean omitted, long compacted, Optional<String> timesUnknown) {
    }

    private FolderPast() {
    }

    static Changes changes(Visit visit) {
        FolderHistory history = FolderHistory.read(visit.patientCluster(),
                KeyRange.prefix(visit.values().bytes("prefix")), new FolderHistory.Selection(
                        new RevisionPeriod(0, Math.max(0, visit.values().number("before", 1) - 1)),
                        MAX_STEPS, visit.values().flag("deletions")), unused -> { });
        RevisionTimes times = times(visit);
        return new Changes(history.steps().reversed().stream()
                .map(step -> step(step, times.timeOf(step.revision()))).toList(),
                history.hasOlderSteps(), history.compactRevision(), times.unknown());
    }

    static RevisionTimes times(Visit visit) {
        return RevisionTimes.read(visit.members());
    }

    private static Step step(FolderHistory.Step step, Optional<TimeSpan> time) {
        return new Step(step.revision(), step.createdCount(), step.changedCount(),
                step.deletedCount(), Blob.of(step.firstKey()),
                time.flatMap(TimeSpan::earliest).map(Instant::toString),
                time.map(TimeSpan::latest).map(Instant::toString));
    }
}
