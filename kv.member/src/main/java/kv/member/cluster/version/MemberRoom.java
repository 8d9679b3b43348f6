package kv.member.cluster.version;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.member.cluster.version.ReportedProgram.Capacity;

/// A member's memory for data and its quota. Once the member votes, both limit the writes of the
/// whole cluster. Immutable.
public record MemberRoom(Capacity memory, Capacity quota) {

    /// The beginning of the error text for the promotion of a learner without room.
    public static final String REFUSAL = ErrorCode.LEARNER_NOT_READY.text() + " and has room: ";

    private static final int MAX_USED_PERCENT = 90;
    /// Lower than [#MAX_USED_PERCENT], because members pack the same data differently.
    private static final int NEARLY_FULL_PERCENT = 80;
    /// Limits that differ by at most 1/32 count as equal, because machines of the same nominal size
    /// vary slightly.
    private static final int TOLERANCE_DIVISOR = 32;

    /// Empty for etcd and for kvd up to 0.4.0.
    public static Optional<MemberRoom> of(ReportedProgram program) {
        return program.dataMemory()
                .flatMap(memory -> program.quota().map(quota -> new MemberRoom(memory, quota)));
    }

    /// Whether a limit is smaller than another by more than machines of one size vary.
    public static boolean isClearlySmaller(long limitBytes, long otherBytes) {
        return limitBytes < otherBytes - otherBytes / TOLERANCE_DIVISOR;
    }

    /// Fills in another member's usage where this member has reported none, as during a replay.
    public MemberRoom orUsageOf(MemberRoom other) {
        return new MemberRoom(orUsageOf(memory, other.memory), orUsageOf(quota, other.quota));
    }

    private static Capacity orUsageOf(Capacity own, Capacity other) {
        return own.neededBytes() > 0 ? own : new Capacity(own.limitBytes(), other.neededBytes());
    }

    /// Says why a learner with this room must not vote; empty if it may. A limit passes if a nearly
    /// full voter has no larger limit, so that a full cluster can still replace a member.
    public Optional<String> shortageBeside(List<MemberRoom> voters) {
        return shortage("memory for data (--memory-limit)", memory,
                voters.stream().map(MemberRoom::memory))
                .or(() -> shortage("quota (--quota-backend-bytes)", quota,
                        voters.stream().map(MemberRoom::quota)));
    }

    private static Optional<String> shortage(String name, Capacity own, Stream<Capacity> voters) {
        long percent = usedPercent(own);
        boolean clusterFull = voters.anyMatch(voter -> usedPercent(voter) >= NEARLY_FULL_PERCENT
                && !isClearlySmaller(own.limitBytes(), voter.limitBytes()));
        return percent > MAX_USED_PERCENT && !clusterFull
                ? Optional.of("the data takes " + percent + " % of the learner's " + name)
                : Optional.empty();
    }

    private static long usedPercent(Capacity room) {
        return room.limitBytes() > 0 ? 100 * room.neededBytes() / room.limitBytes() : 0;
    }
}
