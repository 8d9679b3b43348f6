package kv.member.storage.growth;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.ProposalCheck;

/// Refuses proposals whose data would not fit into the heap of some member. Any thread.
///
/// @param next the check that follows
/// @param inFlightCount returns the number of this member's proposals that are not applied yet
/// @param inFlightBytes returns the total size of these proposals
/// @param noSpaceAlarmRaised whether the alarm `NOSPACE` is raised
public record GrowthCheck(ProposalCheck next, DataCapacity capacity, HeapCost cost,
        IntSupplier inFlightCount, LongSupplier inFlightBytes,
        BooleanSupplier noSpaceAlarmRaised) implements ProposalCheck {

    /// The growth by proposals in flight is estimated from their number alone, up to the limit
    /// divided by this number.
    private static final int IN_FLIGHT_DIVISOR = 8;

    @Override
    public void admit(InternalRaftRequest.Builder command) {
        long bytes = cost.estimateBytes(command);
        if (bytes > 0) {
            long neededBytes = capacity.neededBytes() + bytes + inFlightGrowthBytes(command, bytes);
            if (neededBytes > capacity.limitBytes()) {
                throw refusal(neededBytes);
            }
        }
        next.admit(command);
    }

    /// Estimates the heap that the proposals in flight will add, assuming that they are like this
    /// command. A large estimate is capped by their actual size, because many small proposals may
    /// precede a large one.
    private long inFlightGrowthBytes(InternalRaftRequest.Builder command, long bytes) {
        long byNumber = bytes * inFlightCount.getAsInt();
        long plausible = capacity.limitBytes() / IN_FLIGHT_DIVISOR;
        if (byNumber <= plausible) {
            return byNumber;
        }
        long bySize = bytes * (inFlightBytes.getAsLong() / command.build().getSerializedSize());
        return Math.clamp(bySize, plausible, byNumber);
    }

    /// Creates the error for a write that does not fit. While the alarm is raised it has etcd's
    /// exact text, because etcd's Go client recognises an error only by that.
    private KvException refusal(long neededBytes) {
        return noSpaceAlarmRaised.getAsBoolean() ? new KvException(ErrorCode.NO_SPACE)
                : new KvException(ErrorCode.NO_SPACE.status(), capacity.refusal(neededBytes));
    }

    @Override
    public void admitLearner() {
        next.admitLearner();
    }
}
