package kv.member.events;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;
import kv.member.backup.BackupMetrics;
import kv.member.cluster.Membership;
import kv.store.schema.MemberRow;

/// Polls for the faults that concern the whole cluster: differing data, and a failing backup. Each
/// member records what it sees of them, and the reader merges the records. Confined to kvd-events.
final class ClusterTroubles {

    private static final Trouble.Kind DATA =
            new Trouble.Kind(EventKind.DATA_DIFFERS, 1, EventKind.DATA_AGREES, 1);
    private static final Trouble.Kind DISPUTE =
            new Trouble.Kind(EventKind.DATA_DISPUTED, 1, EventKind.DATA_UNDISPUTED, 1);
    private static final Trouble.Kind BACKUP =
            new Trouble.Kind(EventKind.BACKUP_FAILS, 20, EventKind.BACKUP_WORKS, 4);

    private final Observed member;
    private final Events events;
    private final EarlierRuns earlier;
    private final Map<Long, Trouble> data = new HashMap<>();
    private final Trouble dispute;
    /// The fault state of the backup; empty unless this member leads and has tried the backup's
    /// target.
    private Optional<Trouble> backup = Optional.empty();
    private boolean backupWorked;
    private long backupGaps;

    /// Finds the faults that had not ended when the member last stopped.
    @FunctionalInterface
    interface EarlierRuns {

        /// When a fault of an earlier run began; empty if it has ended, or never began.
        OptionalLong openSinceNs(Trouble.Kind kind, long subject);
    }

    ClusterTroubles(Observed member, Events events, EarlierRuns earlier) {
        this.member = member;
        this.events = events;
        this.earlier = earlier;
        dispute = resumed(DISPUTE, 0);
    }

    private Trouble resumed(Trouble.Kind kind, long subject) {
        return new Trouble(kind, subject, events, earlier.openSinceNs(kind, subject));
    }

    void look(long beforeNs, long nowNs) {
        Membership members = member.cluster().membership();
        for (MemberRow row : members.members()) {
            member.data().contradicts(row.id()).ifPresent(differs ->
                    data.computeIfAbsent(row.id(), id -> resumed(DATA, id))
                            .look(differs, beforeNs, nowNs));
        }
        data.keySet().removeIf(id -> members.find(id).isEmpty());
        member.data().disputed().ifPresent(names -> dispute.look(
                !names.isEmpty(), beforeNs, nowNs, String.join(", ", names)));
        member.backup().ifPresent(metrics -> lookAtBackup(metrics, beforeNs, nowNs));
    }

    private void lookAtBackup(BackupMetrics metrics, long beforeNs, long nowNs) {
        Optional<Boolean> failing = metrics.failing();
        if (failing.isEmpty()) {
            backup = Optional.empty();
            backupWorked = false;
        } else {
            Trouble trouble = backup.orElseGet(() -> new Trouble(BACKUP, member.id(), events));
            backup = Optional.of(trouble);
            trouble.look(failing.get(), beforeNs, nowNs);
            if (!backupWorked && !failing.get() && trouble.sinceNs().isEmpty()) {
                backupWorked = true;
                events.add(nowNs, EventRecord.of(EventKind.BACKUP_WRITTEN, member.id()));
            }
        }
        if (metrics.gaps() > backupGaps) {
            backupGaps = metrics.gaps();
            events.add(nowNs, EventRecord.of(EventKind.BACKUP_GAP, member.id()));
        }
    }
}
