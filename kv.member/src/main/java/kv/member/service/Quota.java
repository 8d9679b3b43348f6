package kv.member.service;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.version.ReportedProgram;
import kv.member.consensus.apply.Alarms;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;
import kv.member.log.Log;

/// Enforces `--quota-backend-bytes`. Refuses client requests that would exceed it, and raises the
/// alarm `NOSPACE`. Also checks each applied command, because members may differ in their quota and
/// in the size of their data. It raises the same alarm if the data outgrows this member's memory.
/// The alarm stops the writes of all members, so a learner only warns. Any thread.
public final class Quota {

    private static final Log LOG = Log.of(Quota.class);

    private final long quotaBytes;
    private final LongSupplier storedBytes;
    private final LongSupplier tombstoneBytes;
    private final BooleanSupplier overfull;
    private final Alarms alarms;
    private final Proposer proposer;
    private final long memberId;
    private final BooleanSupplier votes;
    private final AtomicBoolean proposing = new AtomicBoolean();
    private final AtomicBoolean raised = new AtomicBoolean();
    private final AtomicBoolean warned = new AtomicBoolean();

    /// What is measured of the stored data.
    ///
    /// @param storedBytes returns the size of the live data in the storage engine. Free space does
    ///     not count, because the engine reuses it
    /// @param tombstoneBytes returns the space of the [kv.store.engine.KeptTombstones]
    /// @param overfull whether the data needs more heap than this member can give it
    public record Usage(
            LongSupplier storedBytes, LongSupplier tombstoneBytes, BooleanSupplier overfull) {
    }

    /// @param quotaBytes maximum size of the data; 0 or less means no limit
    /// @param votes whether this member is a voter now
    public Quota(long quotaBytes, Usage usage, Alarms alarms, Proposer proposer, long memberId,
            BooleanSupplier votes) {
        this.tombstoneBytes = usage.tombstoneBytes();
        this.overfull = usage.overfull();
        this.quotaBytes = quotaBytes;
        this.storedBytes = usage.storedBytes();
        this.alarms = alarms;
        this.proposer = proposer;
        this.memberId = memberId;
        this.votes = votes;
    }

    /// The quota in bytes, for the response to `Status`.
    public long quotaBytes() {
        return quotaBytes;
    }

    /// The quota and the space in use.
    public ReportedProgram.Capacity room() {
        return new ReportedProgram.Capacity(quotaBytes, storedBytes.getAsLong());
    }

    /// The space in use that does not count. An engine may overstate the space of tombstones, so it
    /// is limited: the space in use stays below twice the quota.
    public long exemptBytes() {
        return Math.clamp(tombstoneBytes.getAsLong(), 0, Math.max(0, quotaBytes));
    }

    /// Checks a client's request.
    ///
    /// @param costBytes the bytes that the request adds, see [kv.member.consensus.apply.GrowthCost]
    /// @throws KvException if the request would exceed the quota
    public void check(long costBytes) {
        if (exceeds(costBytes) && votes.getAsBoolean()) {
            raise();
            throw new KvException(ErrorCode.NO_SPACE);
        }
    }

    /// Raises the alarm if an applied command exceeds the quota or the memory. The command remains
    /// applied, as on all members. Not called until the replay and its compactions have ended.
    public void applied(long costBytes) {
        if (exceeds(costBytes)) {
            raiseOrWarn();
        } else if (overfull.getAsBoolean() && votes.getAsBoolean() && raise()) {
            LOG.error("raising alarm NOSPACE, because the stored data has outgrown the memory;"
                    + " delete keys and compact, or restart with more memory; then disarm it");
        }
    }

    private void raiseOrWarn() {
        if (votes.getAsBoolean()) {
            raise();
        } else if (!warned.getAndSet(true)) {
            LOG.warn("this learner is above its quota; writes go on", "quota-bytes", quotaBytes,
                    "in-use-bytes", storedBytes.getAsLong(), "next-step", "check its free disk"
                            + " space, and raise its --quota-backend-bytes before it gets a vote");
        }
    }

    private boolean exceeds(long costBytes) {
        // The exemption is read first: once it has ended, the size shows the released space.
        return costBytes > 0 && quotaBytes > 0
                && costBytes - exemptBytes() + storedBytes.getAsLong() >= quotaBytes;
    }

    /// Whether this member has raised the alarm since the last call.
    public boolean takeRaised() {
        return raised.getAndSet(false);
    }

    /// Whether an alarm names this member, or a proposal could raise one.
    public boolean alarmed() {
        // In this order, because a proposal ends after the alarm has changed.
        return proposing.get() || alarms.active().contains(
                AlarmMember.newBuilder().setMemberID(memberId).setAlarm(AlarmType.NOSPACE).build());
    }

    /// Proposes to clear the alarm that names this member.
    public void disarm() {
        if (propose(AlarmRequest.AlarmAction.DEACTIVATE)) {
            LOG.info("clearing alarm NOSPACE, because the members have room again");
        }
    }

    /// Proposes to raise the alarm, unless it is raised.
    ///
    /// @return whether it was proposed
    private boolean raise() {
        if (alarms.raised(AlarmType.NOSPACE) || !propose(AlarmRequest.AlarmAction.ACTIVATE)) {
            return false;
        }
        raised.set(true);
        LOG.warn("raising alarm NOSPACE; writes fail until it is cleared", "quota-bytes",
                quotaBytes, "in-use-bytes", storedBytes.getAsLong(), "next-step", "see No space in"
                        + " docs/recovery.md; with --auto-compaction-mode=space, the oldest history"
                        + " is removed in time, and this alarm ends when there is room");
        return true;
    }

    /// Proposes a change of the alarm, unless one is already in progress: many commands may exceed
    /// the quota before the alarm is applied.
    private boolean propose(AlarmRequest.AlarmAction action) {
        if (!proposing.compareAndSet(false, true)) {
            return false;
        }
        AlarmRequest alarm = AlarmRequest.newBuilder()
                .setMemberID(memberId)
                .setAction(action)
                .setAlarm(AlarmType.NOSPACE)
                .build();
        try {
            proposer.proposeInternal(
                    Runnable::run, InternalRaftRequest.newBuilder().setAlarm(alarm), new Ended());
            return true;
        } catch (KvException busy) {
            proposing.set(false);
            return false;
        }
    }

    private final class Ended implements PendingProposal.Waiter {

        @Override
        public void applied(Object result) {
            proposing.set(false);
        }

        @Override
        public void refused(KvException refusal) {
            proposing.set(false);
        }
    }
}
