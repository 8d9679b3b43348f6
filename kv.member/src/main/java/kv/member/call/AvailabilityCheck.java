package kv.member.call;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.MaintenanceMethods;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.CallContext;
import kv.member.loop.Loop;

/// Refuses calls that this member cannot serve:
///
/// - A learner serves only `Status`, `Defragment`, `Hash`, `HashKV`, serializable ranges and
///   snapshots, unless it is a replica.
/// - A client can require that the member has a leader (metadata `hasleader`). Without a leader,
///   its calls are refused. Its open streams are ended after three election timeouts without a
///   leader, so that it can switch to another member.
/// - A member whose data is contradicted serves only the calls of [DataWithholding], and ends its
///   streams.
/// - A stopped member serves nothing. A program that embeds it may still have its services.
///
/// Any thread calls the checks; one thread runs the loop.
public final class AvailabilityCheck implements Loop {

    private static final String REQUIRE_LEADER = "hasleader";
    private static final int MAX_LEADERLESS_CHECKS = 3;

    private final BooleanSupplier isLearner;
    private final BooleanSupplier hasLeader;
    private final BooleanSupplier withholdsData;
    private final long electionTimeoutNs;
    private final Map<CallContext, OpenStream> streams = new ConcurrentHashMap<>();
    private long nextCheckNs;
    private int leaderlessCheckCount;
    private volatile boolean stopped;

    private record OpenStream(Consumer<KvException> revoked, boolean requiresLeader) {
    }

    /// @param isLearner returns whether this member is a learner and no replica
    /// @param hasLeader returns whether this member knows a leader
    /// @param withholdsData returns whether this member must not serve its data
    /// @param electionTimeoutNs the election timeout in nanoseconds
    public AvailabilityCheck(BooleanSupplier isLearner, BooleanSupplier hasLeader,
            BooleanSupplier withholdsData, long electionTimeoutNs) {
        this.isLearner = isLearner;
        this.hasLeader = hasLeader;
        this.withholdsData = withholdsData;
        this.electionTimeoutNs = electionTimeoutNs;
    }

    /// @throws KvException if this member cannot serve the call
    void check(TrackedCall call) {
        if (stopped) {
            throw new KvException(ErrorCode.STOPPED);
        }
        if (isLearner.getAsBoolean() && !servedByLearner(call)) {
            throw new KvException(ErrorCode.NOT_SUPPORTED_FOR_LEARNER);
        }
        if (requiresLeader(call) && !hasLeader.getAsBoolean()) {
            throw new KvException(ErrorCode.NO_LEADER);
        }
    }

    /// Whether a call needs data that this member must not serve. Unlike the other checks, this one
    /// also applies to each step of a lock or an election, which may have waited for long.
    boolean withholds(TrackedCall call) {
        return withholdsData.getAsBoolean() && !call.internal() && !DataWithholding.isServed(call);
    }

    private static boolean servedByLearner(TrackedCall call) {
        return switch (call.request()) {
            case StatusRequest request -> true;
            case DefragmentRequest request -> true;
            case HashRequest request -> true;
            case HashKVRequest request -> true;
            case RangeRequest range -> range.getSerializable();
            case null, default -> call.method().equals(MaintenanceMethods.SNAPSHOT.fullName());
        };
    }

    /// Registers a stream, to end it when this member withholds its data, or has lacked a required
    /// leader for three election timeouts.
    ///
    /// @return the action that unregisters the stream; must be run when the stream has ended
    Runnable endWhenUnavailable(TrackedCall call, Consumer<KvException> revoked) {
        if (call.internal()) {
            return () -> { };
        }
        streams.put(call, new OpenStream(revoked, call.isExternal() && requiresLeader(call)));
        return () -> streams.remove(call);
    }

    private static boolean requiresLeader(CallContext call) {
        return call.metadata(REQUIRE_LEADER).filter("true"::equals).isPresent();
    }

    @Override
    public int doWork(long nowNs) {
        if (withholdsData.getAsBoolean()) {
            endStreams(stream -> true, DataWithholding.refusal());
        }
        if (nextCheckNs == 0) {
            nextCheckNs = nowNs + electionTimeoutNs;
        }
        if (nextCheckNs - nowNs > 0) {
            return 0;
        }
        nextCheckNs = nowNs + electionTimeoutNs;
        leaderlessCheckCount = hasLeader.getAsBoolean() ? 0 : leaderlessCheckCount + 1;
        if (leaderlessCheckCount >= MAX_LEADERLESS_CHECKS) {
            endStreams(OpenStream::requiresLeader, new KvException(ErrorCode.NO_LEADER));
        }
        return 0;
    }

    private void endStreams(Predicate<OpenStream> condition, KvException reason) {
        streams.forEach((call, stream) -> {
            if (condition.test(stream) && streams.remove(call, stream)) {
                call.loop().execute(() -> stream.revoked().accept(reason));
            }
        });
    }

    @Override
    public long nextDeadlineNs() {
        return nextCheckNs;
    }

    @Override
    public void onClose() {
        stopped = true;
    }
}
