package kv.member.events;

import java.util.List;
import kv.api.events.EventKind;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.report.EventRecord;
import kv.member.cluster.Membership;
import kv.member.consensus.apply.Alarms;
import kv.store.schema.MemberRow;

/// Polls for changes of members, alarms and the cluster version, and records them as events. Each
/// event names the range of log indexes that contains its entry, so that a reader can match the
/// events of all members, however late a member has applied the entry. Confined to kvd-events.
final class ClusterChangePoller {

    private final ObservedMember member;
    private final EventSink events;
    private State lastState;

    /// The members and alarms at one poll, between two log indexes.
    ///
    /// @param appliedIndex the applied index; read first, so that every later change has a higher
    ///     index
    /// @param commitIndex the commit index; read last, so that no change so far has a higher index
    private record State(long appliedIndex, Membership members, List<AlarmMember> alarms,
            long commitIndex) {
    }

    /// Created when the member has caught up, because the changes that it replays are old.
    ClusterChangePoller(ObservedMember member, EventSink events) {
        this.member = member;
        this.events = events;
        lastState = read();
    }

    private State read() {
        return new State(member.store().view().appliedIndex(), member.cluster().membership(),
                member.alarms().active(), member.consensus().commitIndex());
    }

    /// Records an event for each change since the previous poll.
    ///
    /// @param beforeNs the time one poll interval ago. A change gets that time, so that it is
    ///     listed before its effects
    void poll(long beforeNs) {
        State now = read();
        ChangeSink change = (kind, subject, detail) -> events.add(beforeNs,
                EventRecord.of(kind, subject).withDetail(detail)
                        .withEntries(lastState.appliedIndex() + 1, now.commitIndex()));
        if (lastState.members() != now.members()) {
            recordMemberChanges(lastState.members(), now.members(), change);
        }
        if (lastState.alarms() != now.alarms()) {
            recordAlarmChanges(EventKind.ALARM_CLEARED, lastState.alarms(), now.alarms(), change);
            recordAlarmChanges(EventKind.ALARM, now.alarms(), lastState.alarms(), change);
        }
        lastState = now;
    }

    private interface ChangeSink {
        void add(EventKind kind, long subject, String detail);
    }

    private static void recordAlarmChanges(
            EventKind kind, List<AlarmMember> all, List<AlarmMember> except, ChangeSink change) {
        all.stream().filter(alarm -> !except.contains(alarm))
                .forEach(alarm -> change.add(kind, alarm.getMemberID(), Alarms.name(alarm)));
    }

    private static void recordMemberChanges(Membership before, Membership now, ChangeSink change) {
        before.members().stream().filter(row -> now.find(row.id()).isEmpty())
                .forEach(row -> change.add(EventKind.MEMBER_REMOVED, row.id(), ""));
        for (MemberRow row : now.members()) {
            MemberRow old = before.find(row.id()).orElse(row);
            if (before.find(row.id()).isEmpty()) {
                change.add(EventKind.MEMBER_ADDED, row.id(), row.learner() ? "learner" : "voter");
            }
            if (old.learner() && !row.learner()) {
                change.add(EventKind.MEMBER_PROMOTED, row.id(), "");
            }
            if (!old.peerUrls().equals(row.peerUrls())) {
                change.add(EventKind.MEMBER_MOVED, row.id(), String.join(",", row.peerUrls()));
            }
        }
        if (!before.version().isEmpty() && !before.version().equals(now.version())) {
            change.add(EventKind.VERSION, 0, now.version());
        }
    }
}
