package kv.member.growth;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.command.ProposalCheck;
import kv.store.lease.Lessor;

/// Refuses proposals for whose data a member has no room. Any thread.
///
/// @param next the check that follows
/// @param inFlight returns the number of this member's proposals that are not applied yet
/// @param leases returns the number of leases
/// @param alarmed whether the alarm `NOSPACE` is raised
public record GrowthCheck(ProposalCheck next, DataRoom room, HeapCost cost, IntSupplier inFlight,
        IntSupplier leases, BooleanSupplier alarmed) implements ProposalCheck {

    /// The proposals in flight are assumed to add at most one part in this many of the limit.
    private static final int IN_FLIGHT_SHARE = 8;

    @Override
    public void admit(InternalRaftRequest.Builder command) {
        long bytes = cost.of(command);
        if (bytes > 0) {
            // The proposals in flight are not counted yet, and are probably like this one.
            long growthBytes = bytes + Math.min(
                    bytes * inFlight.getAsInt(), room.limitBytes() / IN_FLIGHT_SHARE);
            long neededBytes = room.neededBytes() + growthBytes;
            if (command.hasLeaseGrant()) {
                // The rows of leases are never freed, so they must leave room for keys.
                neededBytes = Math.max(
                        neededBytes, (long) leases.getAsInt() * Lessor.LEASE_BYTES / 3 * 4);
            }
            if (neededBytes > room.limitBytes()) {
                throw refusal(neededBytes);
            }
        }
        next.admit(command);
    }

    /// etcd's Go client recognises an error only by its exact text, so that is kept for the alarm.
    private KvException refusal(long neededBytes) {
        return alarmed.getAsBoolean() ? new KvException(ErrorCode.NO_SPACE)
                : new KvException(ErrorCode.NO_SPACE.status(), room.refusal(neededBytes));
    }

    @Override
    public void admitLearner() {
        next.admitLearner();
    }
}
