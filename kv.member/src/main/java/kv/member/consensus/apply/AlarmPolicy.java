package kv.member.consensus.apply;

import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;

/// Which alarms refuse a command. Checked when the command is applied, because an alarm may have
/// been raised after the proposal. All members have the same alarms, so they reach the same
/// decision.
enum AlarmPolicy {

    /// No alarm refuses the command.
    HARMLESS,
    /// The command reads or changes keys or leases. It is refused under the alarm `CORRUPT`.
    USES_KEYS,
    /// The command adds data. It is refused under the alarms `CORRUPT` and `NOSPACE`. Under
    /// `NOSPACE`, a transaction is refused only if one of its branches contains a put.
    GROWS;

    /// @throws KvException if an active alarm refuses the command
    void check(Alarms alarms, InternalRaftRequest command, ApplyRules rules) {
        if (this == HARMLESS || alarms.active().isEmpty()) {
            return;
        }
        if (alarms.raised(AlarmType.CORRUPT)) {
            throw new KvException(ErrorCode.CORRUPT);
        }
        boolean free = rules.has(ApplyDeviation.NESTED_PUT_FREE) && command.hasTxn()
                && !GrowthCost.putsDirectly(command.getTxn());
        if (alarms.raised(AlarmType.NOSPACE) && growthBytes(command) > 0 && !free) {
            throw new KvException(ErrorCode.NO_SPACE);
        }
    }

    /// Estimated size in bytes of the data that a command adds, by etcd's formula.
    long growthBytes(InternalRaftRequest command) {
        if (this != GROWS) {
            return 0;
        }
        if (command.hasPut()) {
            return GrowthCost.of(command.getPut());
        }
        return command.hasTxn() ? GrowthCost.of(command.getTxn()) : GrowthCost.LEASE_GRANT;
    }
}
