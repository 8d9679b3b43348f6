package kv.member.restore;

import com.google.protobuf.UnknownFieldSet;
import java.time.Instant;
import kv.api.pb.etcdserverpb.InternalRaftRequest;

/// The revision with which restored data continues by default, and the log entry that sets it.
///
/// A restore cannot know the revisions that clients have seen. So it takes the revision of a clock
/// that runs faster than a cluster writes. Each restore then begins above all earlier ones, even
/// with older data. Until 2051 the clock has 14 digits, which Lua still prints exactly.
public final class RevisionBump {

    private static final long CLOCK_START_MS = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();
    private static final long REVISIONS_PER_MS = 100;
    private static final long SLOW_CLOCK_DIVISOR = 1000;
    private static final long MIN_MARGIN = 1_000_000_000;
    /// A field that `InternalRaftRequest` does not have. etcd stops at such a command.
    private static final int FIELD = 107_118_100;

    private RevisionBump() {
    }

    /// Whether the clock is no help, because it is wrong, or an explicit bump has overtaken it.
    public static boolean isAheadOfClock(long revision, long nowMs) {
        return revision >= clockRevision(nowMs);
    }

    /// The revision to which a restore raises data.
    ///
    /// Ahead of the clock, a slower clock is added, so that a second restore still gets further
    /// than the first. The real clock catches up with that margin in a few days.
    ///
    /// @param known the highest revision that the source of the restore shows
    public static long target(long known, long nowMs) {
        long clock = clockRevision(nowMs);
        return isAheadOfClock(known, nowMs)
                ? Math.addExact(known, Math.max(MIN_MARGIN, clock / SLOW_CLOCK_DIVISOR)) : clock;
    }

    private static long clockRevision(long nowMs) {
        return (nowMs - CLOCK_START_MS) * REVISIONS_PER_MS;
    }

    /// The command that raises the revision to a value.
    static InternalRaftRequest command(long revision) {
        var value = UnknownFieldSet.Field.newBuilder().addVarint(revision).build();
        return InternalRaftRequest.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, value).build())
                .build();
    }

    /// The revision to which a command raises the store; 0 for any other command.
    public static long revisionIn(InternalRaftRequest command) {
        return command.getUnknownFields().getField(FIELD).getVarintList().stream()
                .findFirst().orElse(0L);
    }
}
