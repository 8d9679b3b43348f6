package kv.member.consensus.apply;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.spi.storage.Table;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.store.mvcc.WriteTxn;
import kv.store.rows.TableRows;
import kv.store.schema.AlarmRow;

/// The active alarms, stored in the table `alarm`. Changed on `kvd-apply`; read by any thread.
public final class Alarms {

    private volatile List<AlarmMember> active = List.of();
    private LongConsumer growth = bytes -> { };
    private ObjIntConsumer<AlarmMember> changes = (alarm, active) -> { };

    /// Reads the alarms from the table.
    public Alarms(TableRows stored) {
        reload(stored);
    }

    final void reload(TableRows stored) {
        active.forEach(alarm -> changes.accept(alarm, 0));
        active = stored.rows(Table.ALARM).keySet().stream().map(AlarmRow::decode).toList();
        active.forEach(alarm -> changes.accept(alarm, 1));
    }

    /// Sets a listener that is called on `kvd-apply` after each command that adds data, with the
    /// estimated number of bytes. Call this before the first entry is applied.
    public void onGrowth(LongConsumer listener) {
        growth = listener;
    }

    /// Sets a listener for active alarms. It is called with 1 for each alarm that is active now or
    /// raised later, and with 0 when an alarm is disarmed. Must be called before the first entry is
    /// applied.
    public void onChange(ObjIntConsumer<AlarmMember> listener) {
        changes = listener;
        active.forEach(alarm -> listener.accept(alarm, 1));
    }

    final void grown(long bytes) {
        if (bytes > 0) {
            growth.accept(bytes);
        }
    }

    /// All active alarms.
    public List<AlarmMember> active() {
        return active;
    }

    /// Whether any member has this alarm.
    public boolean raised(AlarmType type) {
        for (AlarmMember alarm : active) {
            if (alarm.getAlarm() == type) {
                return true;
            }
        }
        return false;
    }

    /// The name of the alarm's type, or its number if this version does not know the type.
    public static String name(AlarmMember alarm) {
        return alarm.getAlarm() == AlarmType.UNRECOGNIZED
                ? Integer.toString(alarm.getAlarmValue()) : alarm.getAlarm().name();
    }

    /// Activates, deactivates or lists alarms. The type is handled as a number, because a client
    /// may send one that this version does not know; `NONE` lists all types.
    AlarmResponse apply(AlarmRequest request, ApplyRules rules, WriteTxn txn) {
        AlarmMember alarm = AlarmMember.newBuilder()
                .setMemberID(request.getMemberID()).setAlarmValue(request.getAlarmValue()).build();
        AlarmResponse.Builder answer = AlarmResponse.newBuilder();
        switch (request.getAction()) {
            case GET -> answer.addAllAlarms(ofKind(request.getAlarmValue()));
            case ACTIVATE -> {
                if (request.getAlarm() != AlarmType.NONE
                        || rules.has(ApplyDeviation.ALARM_NONE_RAISED)) {
                    change(alarm, active.contains(alarm), true, txn);
                    answer.addAlarms(alarm);
                }
            }
            case DEACTIVATE -> {
                if (active.contains(alarm)) {
                    change(alarm, true, false, txn);
                    answer.addAlarms(alarm);
                }
            }
            default -> { }
        }
        return answer.build();
    }

    private List<AlarmMember> ofKind(int kind) {
        return active.stream()
                .filter(alarm -> kind == AlarmType.NONE_VALUE || alarm.getAlarmValue() == kind)
                .toList();
    }

    private void change(AlarmMember alarm, boolean wasActive, boolean activate, WriteTxn txn) {
        if (wasActive == activate) {
            return;
        }
        List<AlarmMember> others =
                active.stream().filter(other -> !other.equals(alarm)).toList();
        if (activate) {
            txn.putRow(Table.ALARM, AlarmRow.key(alarm), AlarmRow.value());
            active = Stream.concat(others.stream(),
                    Stream.of(alarm)).toList();
        } else {
            txn.deleteRow(Table.ALARM, AlarmRow.key(alarm));
            active = others;
        }
        changes.accept(alarm, activate ? 1 : 0);
    }
}
