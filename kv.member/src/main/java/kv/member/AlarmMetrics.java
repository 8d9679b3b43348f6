package kv.member;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.consensus.apply.Alarms;

/// etcd's gauge for each alarm. A disarmed alarm has the value 0 until its member is removed.
/// Confined to `kvd-apply`.
final class AlarmMetrics {

    private static final String NAME = "etcd_debugging_server_alarms";

    private final MetricRegistry registry;
    private final LongPredicate wasRemoved;
    private final Set<AlarmMember> disarmed = new HashSet<>();

    AlarmMetrics(MetricRegistry registry, LongPredicate wasRemoved) {
        this.registry = registry;
        this.wasRemoved = wasRemoved;
    }

    /// See [Alarms#onChange].
    void onAlarmChange(AlarmMember alarm, int value) {
        registry.gauge(NAME, "Alarms for every member in cluster. 1 for 'server_id' label with"
                + " current ID. 2 for 'alarm_type' label with type of this alarm", labels(alarm))
                .set(value);
        if (value == 0) {
            disarmed.add(alarm);
            removeFormerMembers();
        } else {
            disarmed.remove(alarm);
        }
    }

    void removeFormerMembers() {
        for (AlarmMember alarm : List.copyOf(disarmed)) {
            if (wasRemoved.test(alarm.getMemberID())) {
                disarmed.remove(alarm);
                registry.remove(NAME, labels(alarm));
            }
        }
    }

    private static Map<String, String> labels(AlarmMember alarm) {
        return Map.of("server_id", Long.toHexString(alarm.getMemberID()),
                "alarm_type", Alarms.name(alarm));
    }
}
