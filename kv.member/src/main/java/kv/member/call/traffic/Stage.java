package kv.member.call.traffic;

/// Where a call spends its time.
public enum Stage {
    /// For its login, its turn, memory or a thread.
    WAITING,
    /// For the leader, the other members and their disks.
    CONSENSUS,
    /// For its entry to be applied, and the committed ones before it.
    APPLY,
    /// In the service, which reads the state.
    READ,
    /// Until the protocol has the whole response.
    SENDING
}
