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
import kv.simulation.backup.Operator.Outcome;
import kv.simulation.backup.Operator.State;
import kv.simulation.world.World;

/// Asks after every step: if a member reports health, does the restore succeed and equal the model?
///
/// A member *reports health* if it shows a restorable revision, and neither an error nor different
/// data. The [Operator] must then get that revision or a later one of this cluster. The default
/// restore may stop or warn instead, if it names `--history` and that flag helps.
///
/// Only a check can find damage, so the restore may be repeated without recent damage and with all
/// keys. That excuse ends:
///
/// - for a missing object at the next election, because a new leader lists;
/// - for all damage and for the leader's keys when it has reported health for a whole snapshot
///   interval since, without a delay. A pass is due after half of that.
///
/// Confined to the simulation's thread.
public final class HealthChecker {

    private static final long NS_PER_MS = 1_000_000;

    private final World world;
    private final Site site;
    private final Damage damage;
    private final Operator operator;
    private final KeyFiles keys;
    private final Map<BackupMetrics, Reporter> reporters = new IdentityHashMap<>();
    /// The successor of a deposed leader may write with a key that this one lacks.
    private Reporter lastElected;
    private long delayedUntilNs;
    private int byDefault;
    private int byHistory;
    private int excused;

    /// How often a report was confirmed in which way.
    ///
    /// @param byDefault by the restore without flags
    /// @param byHistory only with `--history`
    /// @param excused only without recent damage, or with other keys
    public record Counts(int byDefault, int byHistory, int excused) {
    }

    /// What is known of a member since its election.
    private static final class Reporter {
        long electedNs;
        boolean ageUnknown;
        long healthySinceNs;
        /// It must have found all damage before this time; 0 before its first whole interval.
        long readNs;
        /// What the last restore has confirmed: a revision, while the objects are not changed.
        long changes = -1;
        long revision;
        /// The excuses that this restore needed; null for none.
        List<Object> excuses;
    }

    /// @param keys those that any member may have
    public HealthChecker(Site site, Damage damage, Operator operator, KeyFiles keys) {
        this.world = site.world();
        this.site = site;
        this.damage = damage;
        this.operator = operator;
        this.keys = keys;
    }

    /// Called when a member pauses or its date jumps, either of which may delay a pass.
    public void delayed(long ns) {
        delayedUntilNs = Math.max(delayedUntilNs, world.timeline().nowNs() + ns);
    }

    /// What has been confirmed so far.
    public Counts counts() {
        return new Counts(byDefault, byHistory, excused);
    }

    /// Whether a member reports health, and has no excuse for damage before a time.
    public boolean isSure(BackupMetrics member, long sinceNs) {
        return reportsHealth(member) && reporters.get(member).readNs >= sinceNs;
    }

    private static boolean reportsHealth(BackupMetrics member) {
        if (member.revision() == 0) {
            return false;
        }
        BackupReport report = member.report();
        return report.error().isEmpty() && !report.differs();
    }

    /// Called after each step, for each running member.
    public void look(Generation generation, BackupMetrics member, BackupConfig config) {
        long nowNs = world.timeline().nowNs();
        Reporter reporter = reporter(member);
        if (!reportsHealth(member)) {
            reporter.healthySinceNs = nowNs;
            return;
        }
        long intervalAgoNs = nowNs - config.snapshotIntervalMs() * NS_PER_MS;
        if (intervalAgoNs > Math.max(reporter.healthySinceNs,
                Math.max(delayedUntilNs, site.failures().slowUntilNs()))) {
            reporter.readNs = intervalAgoNs;
        }
        if (reporter.changes != site.changes() || reporter.revision < member.revision()
                || reporter.excuses != null && !reporter.excuses.equals(excuses(reporter))) {
            confirm(reporter, new Claim(generation, member.revision()), config.keyFile());
        }
    }

    /// The age is infinite from an election until the leader has reached the target.
    private Reporter reporter(BackupMetrics member) {
        boolean ageUnknown = Double.isInfinite(member.ageSeconds());
        Reporter reporter = reporters.get(member);
        if (reporter == null || ageUnknown && !reporter.ageUnknown) {
            reporter = new Reporter();
            reporter.electedNs = world.timeline().nowNs();
            reporters.put(member, reporter);
        }
        reporter.ageUnknown = ageUnknown;
        if (ageUnknown && reporter.electedNs == world.timeline().nowNs()) {
            lastElected = reporter;
        }
        return reporter;
    }

    private List<Object> excuses(Reporter reporter) {
        return List.of(reporter.readNs == 0, damage.countBefore(reporter.readNs));
    }

    private void confirm(Reporter reporter, Claim claim, Optional<Path> keyFile) {
        reporter.changes = site.changes();
        reporter.revision = claim.revision();
        reporter.excuses = null;
        Optional<String> failure = restore(site.stored().objects(), keyFile, claim);
        if (failure.isPresent()) {
            reporter.excuses = excuses(reporter);
            excused++;
            boolean allKeys = reporter.readNs == 0 || reporter != lastElected;
            restore(damage.undoneSince(reporter.electedNs, reporter.readNs),
                    allKeys && keyFile.isPresent() ? keys.all() : keyFile, claim)
                    .ifPresent(again -> world.invariants().violated("health: revision "
                            + claim.revision() + " is reported as restorable, but " + failure.get()
                            + "\nWithout recent damage, " + again, null));
        }
    }

    private record Claim(Generation generation, long revision) implements Predicate<State> {

        @Override
        public boolean test(State state) {
            return state.generation() == generation && state.revision() >= revision;
        }
    }

    /// @return why the claim is wrong
    private Optional<String> restore(
            NavigableMap<String, byte[]> objects, Optional<Path> keyFile, Claim claim) {
        Outcome outcome = operator.restore(objects, keyFile);
        if (outcome.state().filter(claim).isPresent()) {
            byDefault++;
            return Optional.empty();
        }
        if (outcome.remarks().contains("--history")) {
            for (String history : operator.histories(objects, claim.generation())) {
                if (operator.restore(objects, keyFile, "--history", history).state().filter(claim)
                        .isPresent()) {
                    byHistory++;
                    return Optional.empty();
                }
            }
        }
        return Optional.of("the restore gives " + outcome);
    }
}
