package kv.member.backup.role;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.member.cluster.peer.MemberSurvey;

/// The role of a member that writes the backup while etcd leads. It outlasts etcd's elections.
///
/// A member takes the role if no reachable member claims it. Of two that claim it, the lower id
/// keeps it. So a new member does not displace the writer, whose history its short log could not
/// continue. Members that cannot reach each other both write, which the format allows. A member
/// whose data is contradicted claims nothing, and writes only until another member takes over.
///
/// Without new entries, a follower cannot tell an idle cluster from a lost connection. So it
/// repeats a linearizable read, which proves that it has all writes from before that read began.
public final class FollowerRole implements WriterRole {

    /// Short enough that the time of an entry is known to within a second.
    private static final long READ_INTERVAL_MS = 400;
    /// For how long after its beginning a successful read keeps the member current.
    private static final long CURRENT_FOR_MS = 5_000;

    private final long selfId;
    private final MemberSurvey survey;
    private final LongSupplier leaderId;
    private final Supplier<CompletableFuture<Void>> linearizableRead;
    private final BooleanSupplier contradicted;
    private CompletableFuture<Void> read = CompletableFuture.completedFuture(null);
    private long readBeganMs = -CURRENT_FOR_MS;
    private long confirmedMs;
    /// Whether the last known leader runs etcd.
    private boolean etcdLeads;
    private volatile State state = State.NOT_WRITER;

    private enum State {
        /// kvd leads, another member has the role, or this member is not current enough to take it.
        NOT_WRITER,
        /// The member has the role, and a recent read has proved that the member is current.
        CURRENT_WRITER,
        /// The member keeps the role, so that it reports the growing age of the backup.
        CUT_OFF_WRITER
    }

    /// @param leaderId returns the id of the leader, or 0 if none is known
    public FollowerRole(long selfId, MemberSurvey survey, LongSupplier leaderId,
            Supplier<CompletableFuture<Void>> linearizableRead, BooleanSupplier contradicted) {
        this.selfId = selfId;
        this.survey = survey;
        this.leaderId = leaderId;
        this.linearizableRead = linearizableRead;
        this.contradicted = contradicted;
    }

    /// Takes or gives up the role. Called in each turn, before the applied state is read.
    public void update(long nowMs) {
        survey.lastProgram(leaderId.getAsLong()).ifPresent(leader -> etcdLeads = !leader.isKvd());
        state = etcdLeads ? nextState(confirm(nowMs)) : State.NOT_WRITER;
    }

    /// Repeats the read, and returns whether a recent one has succeeded.
    private boolean confirm(long nowMs) {
        if (read.isDone()) {
            if (!read.isCompletedExceptionally()) {
                confirmedMs = readBeganMs;
            }
            if (!isWithin(READ_INTERVAL_MS, readBeganMs, nowMs)) {
                readBeganMs = nowMs;
                read = linearizableRead.get();
            }
        }
        return isWithin(CURRENT_FOR_MS, confirmedMs, nowMs);
    }

    /// Uses the date, which also advances while a machine is suspended, but can be set back.
    private static boolean isWithin(long spanMs, long sinceMs, long nowMs) {
        return sinceMs <= nowMs && nowMs < sinceMs + spanMs;
    }

    private State nextState(boolean current) {
        List<Long> claimants = survey.programs().byMemberId().entrySet().stream()
                .filter(member -> member.getValue().writesBackup()).map(Map.Entry::getKey).toList();
        boolean hasRole = state != State.NOT_WRITER;
        if (!current) {
            return hasRole && claimants.isEmpty() ? State.CUT_OFF_WRITER : State.NOT_WRITER;
        }
        return claimants.isEmpty() || hasRole && prevailsOver(claimants)
                ? State.CURRENT_WRITER : State.NOT_WRITER;
    }

    private boolean prevailsOver(List<Long> claimants) {
        return !contradicted.getAsBoolean()
                && claimants.stream().allMatch(id -> Long.compareUnsigned(selfId, id) < 0);
    }

    /// Whether this member tells the others that it writes. Any thread.
    public boolean isClaimed() {
        return isActive() && !contradicted.getAsBoolean();
    }

    @Override
    public boolean isActive() {
        return state == State.CURRENT_WRITER;
    }

    @Override
    public boolean hasEnded() {
        return state == State.NOT_WRITER;
    }

    @Override
    public OptionalLong completeUntilMs(long appliedTerm, long nowMs) {
        return isActive() ? OptionalLong.of(confirmedMs) : OptionalLong.empty();
    }
}
