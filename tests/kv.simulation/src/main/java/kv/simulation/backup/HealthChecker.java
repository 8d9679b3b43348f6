package kv.simulation.backup;

import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Predicate;
import kv.api.report.BackupReport;
import kv.member.backup.BackupMetrics;
import kv.member.config.BackupConfig;
import kv.simulation.backup.RestoreOperator.RestoreResult;
import kv.simulation.backup.RestoreOperator.RestoredState;
import kv.simulation.world.World;

/// Checks after every simulation step that a backup which a member reports as healthy can be
/// restored, and equals the model.
///
/// A member *reports health* if it shows a restorable revision, and neither an error nor different
/// data. The [RestoreOperator] must then get that revision or a later one of this cluster. The
/// default restore may stop or warn instead, if it names `--history` and a restore with that flag
/// succeeds.
///
/// A leader finds damage only when it checks the backup, so a failed restore may be repeated
/// without recent damage and with all encryption keys. That excuse ends:
///
/// - for a missing object at the next election, because a new leader lists the objects;
/// - for all damage and for the leader's keys when the leader has since reported health for a whole
///   snapshot interval, without a delay. Its verification pass is due after half that interval.
///
/// Confined to the simulation's thread.
public final class HealthChecker {

    private static final long NS_PER_MS = 1_000_000;

    private final World world;
    private final BackupSite site;
    private final DamageInjector damage;
    private final RestoreOperator operator;
    private final BackupKeyFiles keys;
    private final Map<BackupMetrics, LeaderState> reporters = new IdentityHashMap<>();
    /// The most recently elected leader. It may write with a key that a deposed leader does not
    /// have.
    private LeaderState lastElected;
    private long delayedUntilNs;
    private int byDefaultCount;
    private int byHistoryCount;
    private int excusedCount;

    /// Counts of the health reports that a restore has confirmed, by the kind of restore.
    ///
    /// @param byDefault reports confirmed by a restore without flags
    /// @param byHistory reports confirmed only with `--history`
    /// @param excused reports confirmed only without recent damage, or with other keys
    public record ConfirmationCounts(int byDefault, int byHistory, int excused) {
    }

    /// What the checker knows about a member since its election as leader.
    private static final class LeaderState {
        long electedNs;
        boolean ageUnknown;
        long healthySinceNs;
        /// The leader must have found all damage from before this time; 0 until it has reported
        /// health for a whole snapshot interval.
        long verifiedUntilNs;
        /// The site's change count at the last restore. The revision that this restore confirmed
        /// holds while the count stays the same.
        long confirmedChangeCount = -1;
        long confirmedRevision;
        /// The excuses that the last restore needed in order to succeed; null for none.
        List<Object> excuses;
    }

    /// @param keys the encryption key files that any member may have
    public HealthChecker(BackupSite site, DamageInjector damage, RestoreOperator operator,
            BackupKeyFiles keys) {
        this.world = site.world();
        this.site = site;
        this.damage = damage;
        this.operator = operator;
        this.keys = keys;
    }

    /// Called when a member pauses or its date jumps, either of which may delay the leader's
    /// verification of the backup.
    public void onDelay(long ns) {
        delayedUntilNs = Math.max(delayedUntilNs, world.timeline().nowNs() + ns);
    }

    /// The counts of the health reports confirmed so far.
    public ConfirmationCounts counts() {
        return new ConfirmationCounts(byDefaultCount, byHistoryCount, excusedCount);
    }

    /// Whether a member reports health, and must by now have found all damage from before
    /// `sinceNs`.
    public boolean isVerifiedSince(BackupMetrics member, long sinceNs) {
        return reportsHealth(member) && reporters.get(member).verifiedUntilNs >= sinceNs;
    }

    private static boolean reportsHealth(BackupMetrics member) {
        if (member.revision() == 0) {
            return false;
        }
        BackupReport report = member.report();
        return report.error().isEmpty() && !report.differs();
    }

    /// Checks a member's health report. Called after each simulation step, for each running member.
    public void check(ClusterGeneration generation, BackupMetrics member, BackupConfig config) {
        long nowNs = world.timeline().nowNs();
        LeaderState reporter = reporter(member);
        if (!reportsHealth(member)) {
            reporter.healthySinceNs = nowNs;
            return;
        }
        long intervalAgoNs = nowNs - config.snapshotIntervalMs() * NS_PER_MS;
        if (intervalAgoNs > Math.max(reporter.healthySinceNs,
                Math.max(delayedUntilNs, site.failures().slowUntilNs()))) {
            reporter.verifiedUntilNs = intervalAgoNs;
        }
        if (reporter.confirmedChangeCount != site.changeCount()
                || reporter.confirmedRevision < member.revision()
                || reporter.excuses != null && !reporter.excuses.equals(excuses(reporter))) {
            confirm(reporter, new Claim(generation, member.revision()), config.keyFile());
        }
    }

    /// The checker's state for a member, reset at each election. An election shows in the backup's
    /// age, which is infinite until the new leader has reached the target.
    private LeaderState reporter(BackupMetrics member) {
        boolean ageUnknown = Double.isInfinite(member.ageSeconds());
        LeaderState reporter = reporters.get(member);
        if (reporter == null || ageUnknown && !reporter.ageUnknown) {
            reporter = new LeaderState();
            reporter.electedNs = world.timeline().nowNs();
            reporters.put(member, reporter);
        }
        reporter.ageUnknown = ageUnknown;
        if (ageUnknown && reporter.electedNs == world.timeline().nowNs()) {
            lastElected = reporter;
        }
        return reporter;
    }

    private List<Object> excuses(LeaderState reporter) {
        return List.of(reporter.verifiedUntilNs == 0, damage.countBefore(reporter.verifiedUntilNs));
    }

    private void confirm(LeaderState reporter, Claim claim, Optional<Path> keyFile) {
        reporter.confirmedChangeCount = site.changeCount();
        reporter.confirmedRevision = claim.revision();
        reporter.excuses = null;
        Optional<String> failure = restore(site.stored().objects(), keyFile, claim);
        if (failure.isPresent()) {
            reporter.excuses = excuses(reporter);
            excusedCount++;
            boolean allKeys = reporter.verifiedUntilNs == 0 || reporter != lastElected;
            restore(damage.withoutRecentDamage(reporter.electedNs, reporter.verifiedUntilNs),
                    allKeys && keyFile.isPresent() ? keys.fileWithAllKeys() : keyFile, claim)
                    .ifPresent(again -> world.invariants().violated("health: revision "
                            + claim.revision() + " is reported as restorable, but " + failure.get()
                            + "\nWithout recent damage, " + again, null));
        }
    }

    private record Claim(ClusterGeneration generation, long revision)
            implements Predicate<RestoredState> {

        @Override
        public boolean test(RestoredState state) {
            return state.generation() == generation && state.revision() >= revision;
        }
    }

    /// @return why no restore confirms the claim; empty if one does
    private Optional<String> restore(
            NavigableMap<String, byte[]> objects, Optional<Path> keyFile, Claim claim) {
        RestoreResult outcome = operator.restore(objects, keyFile);
        if (outcome.state().filter(claim).isPresent()) {
            byDefaultCount++;
            return Optional.empty();
        }
        if (outcome.errorOutput().contains("--history")) {
            for (String history : operator.histories(objects, claim.generation())) {
                if (operator.restore(objects, keyFile, "--history", history).state().filter(claim)
                        .isPresent()) {
                    byHistoryCount++;
                    return Optional.empty();
                }
            }
        }
        return Optional.of("the restore gives " + outcome);
    }
}
