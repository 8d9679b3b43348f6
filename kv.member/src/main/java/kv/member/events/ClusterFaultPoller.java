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
final class ClusterFaultPoller {

    private static final DebouncedFault.Debounce DATA_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.DATA_DIFFERS, 1, EventKind.DATA_AGREES, 1);
    private static final DebouncedFault.Debounce DISPUTE_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.DATA_DISPUTED, 1, EventKind.DATA_UNDISPUTED, 1);
    private static final DebouncedFault.Debounce BACKUP_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.BACKUP_FAILS, 20, EventKind.BACKUP_WORKS, 4);

    private final ObservedMember member;
    private final EventSink events;
    private final EarlierRuns earlierRuns;
    private final Map<Long, DebouncedFault> dataFaults = new HashMap<>();
    private final DebouncedFault disputeFault;
    /// The fault state of the backup; empty unless this member leads and has tried the backup's
    /// target.
    private Optional<DebouncedFault> backupFault = Optional.empty();
    private boolean backupWorked;
    private long backupGapCount;

    /// Finds the faults that had not ended when the member last stopped.
    @FunctionalInterface
    interface EarlierRuns {

        /// When a fault of an earlier run began; empty if it has ended, or never began.
        OptionalLong openSinceNs(DebouncedFault.Debounce kind, long subject);
    }

    ClusterFaultPoller(ObservedMember member, EventSink events, EarlierRuns earlierRuns) {
        this.member = member;
        this.events = events;
        this.earlierRuns = earlierRuns;
        disputeFault = resumeFault(DISPUTE_DEBOUNCE, 0);
    }

    private DebouncedFault resumeFault(DebouncedFault.Debounce kind, long subject) {
        return new DebouncedFault(kind, subject, events, earlierRuns.openSinceNs(kind, subject));
    }

    void poll(long beforeNs, long nowNs) {
        Membership members = member.cluster().membership();
        for (MemberRow row : members.members()) {
            member.dataComparisons().isContradicted(row.id()).ifPresent(differs ->
                    dataFaults.computeIfAbsent(row.id(), id -> resumeFault(DATA_DEBOUNCE, id))
                            .onPoll(differs, beforeNs, nowNs));
        }
        dataFaults.keySet().removeIf(id -> members.find(id).isEmpty());
        member.dataComparisons().disputedVoters().ifPresent(names -> disputeFault.onPoll(
                !names.isEmpty(), beforeNs, nowNs, String.join(", ", names)));
        member.backup().ifPresent(metrics -> pollBackup(metrics, beforeNs, nowNs));
    }

    private void pollBackup(BackupMetrics metrics, long beforeNs, long nowNs) {
        Optional<Boolean> failing = metrics.failing();
        if (failing.isEmpty()) {
            backupFault = Optional.empty();
            backupWorked = false;
        } else {
            DebouncedFault fault = backupFault.orElseGet(() ->
                    new DebouncedFault(BACKUP_DEBOUNCE, member.id(), events));
            backupFault = Optional.of(fault);
            fault.onPoll(failing.get(), beforeNs, nowNs);
            if (!backupWorked && !failing.get() && fault.sinceNs().isEmpty()) {
                backupWorked = true;
                events.add(nowNs, EventRecord.of(EventKind.BACKUP_WRITTEN, member.id()));
            }
        }
        if (metrics.gapCount() > backupGapCount) {
            backupGapCount = metrics.gapCount();
            events.add(nowNs, EventRecord.of(EventKind.BACKUP_GAP, member.id()));
        }
    }
}
