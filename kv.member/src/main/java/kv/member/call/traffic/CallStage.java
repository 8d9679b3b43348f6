package kv.member.call.traffic;

/// Where a call spends its time.
public enum CallStage {
    /// The call waits for its login, its place in a queue, memory or a thread.
    WAITING,
    /// The call waits for the leader, the other members and their disks.
    CONSENSUS,
    /// The call waits until its entry and the committed ones before it are applied.
    APPLY,
    /// The call runs in its service, which reads the state.
    READ,
    /// The call is passing its response to the protocol.
    SENDING
}
