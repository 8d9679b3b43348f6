package kv.member.consensus.command;

import kv.api.pb.etcdserverpb.InternalRaftRequestOrBuilder;
import kv.api.service.CallContext;
import kv.member.call.TrackedCall;
import kv.member.call.limit.ReliefRequests;

/// Which refusals of [WriteAdmission] a write is exempt from, from the lowest priority on.
public enum WritePriority {

    /// Any other write of a client.
    NORMAL,
    /// Is not refused for its deadline, because clients do not repeat a login.
    LOGIN,
    /// Releases something that others wait for: one of the [ReliefRequests], or the clean-up after
    /// a client. It only needs memory, and may take half of the reserve.
    RELIEF,
    /// A write of the member itself, or a change of members. It may take the whole reserve.
    MEMBER;

    /// Classifies a client's command.
    static WritePriority of(CallContext call, InternalRaftRequestOrBuilder command) {
        boolean relieves =
                ReliefRequests.includesCommand(command) || TrackedCall.of(call).isCleanUp();
        return relieves ? RELIEF : command.hasAuthenticate() ? LOGIN : NORMAL;
    }
}
