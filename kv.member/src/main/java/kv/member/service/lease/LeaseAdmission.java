package kv.member.service.lease;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.spi.memory.Holdings;
import kv.member.cluster.version.ReportedProgram.Capacity;
import kv.store.lease.Lessor;

/// Refuses a grant before it is proposed, if its client would leave too little room for the leases
/// of others, for the key history or for connections. Any thread; the instance's lock protects the
/// samples.
///
/// A stored lease has no owner. So the member remembers the client for a random sample of its own
/// grants, as long as these leases exist. It does not know the clients of grants by other members,
/// or before the start.
public final class LeaseAdmission {

    /// The expected number of samples if this member has granted all leases that fit.
    private static final int SAMPLE_COUNT = 512;
    /// A client has many leases if they take this much of the limit for data.
    private static final int MANY_LEASES_PERCENT = 2;

    private final Lessor lessor;
    private final Holdings holdings;
    private final Supplier<Capacity> dataMemory;
    private final IntSupplier memberCount;
    private final List<Sample> samples = new ArrayList<>();
    /// The fixed seed keeps simulations repeatable.
    private final SplittableRandom random = new SplittableRandom(0);
    private long lastRevokedTotal;

    /// @param serial tells the lease from a later lease with the same id
    /// @param weight the number of leases for which the sample stands
    private record Sample(long leaseId, long serial, String holder, long weight) {
    }

    /// @param dataMemory returns the heap for the stored data, which includes the leases
    public LeaseAdmission(Lessor lessor, Holdings holdings, Supplier<Capacity> dataMemory,
            IntSupplier memberCount) {
        this.lessor = lessor;
        this.holdings = holdings;
        this.dataMemory = dataMemory;
        this.memberCount = memberCount;
    }

    /// @throws KvException if this client gets no further lease
    void admit(String holder) {
        forgetRevoked();
        Capacity memory = dataMemory.get();
        long freeBytes = memory.limitBytes() - memory.neededBytes();
        if (freeBytes < Lessor.LEASE_BYTES) {
            return; // the proposal is refused like a put, with the advice for a full store
        }
        long count = lessor.count();
        long limit = Math.min(maxCount(), count + freeBytes / Lessor.LEASE_BYTES);
        if (freeBytes <= bytesToLeave(holder, memory)
                || !holdings.admits(holder, limit - count - 1, limit)) {
            holdings.refusals().record();
            throw new KvException(ErrorCode.NO_SPACE.status(), ErrorCode.NO_SPACE.text()
                    + ": too many leases: " + count + " exist, and the remaining memory is for"
                    + " keys, connections and clients with few leases. Next: revoke leases or let"
                    + " them expire, delete keys and compact, or give the members more memory");
        }
    }

    /// A client with many leases leaves a tenth of the memory for the history that compaction
    /// keeps, without which all puts would fail. It also leaves as much as it holds, up to a tenth.
    /// From there on, it leaves what connections have borrowed too, or they would be closed.
    private long bytesToLeave(String holder, Capacity memory) {
        long heldBytes = countInCluster(holder) * Lessor.LEASE_BYTES;
        long tenthBytes = memory.limitBytes() / 10;
        if (heldBytes < memory.limitBytes() / 100 * MANY_LEASES_PERCENT) {
            return 0;
        }
        return heldBytes < tenthBytes
                ? tenthBytes + heldBytes : 2 * tenthBytes + memory.borrowedBytes();
    }

    /// etcd's client spreads its grants evenly over the members. So a client is assumed to have the
    /// same share of all leases as of this member's, but at no member more leases than here.
    private long countInCluster(String holder) {
        long countHere = holdings.amountOf(holder);
        long byShare = countHere * lessor.count() / Math.max(1, holdings.total());
        return Math.min(byShare, countHere * memberCount.getAsInt());
    }

    /// Leases leave a quarter of the memory for data to the keys.
    private long maxCount() {
        return Math.max(0, dataMemory.get().limitBytes()) / 4 * 3 / Lessor.LEASE_BYTES;
    }

    private long leasesPerSample() {
        return 1 + maxCount() / SAMPLE_COUNT;
    }

    /// Called when a grant of this member is applied.
    synchronized void onGrant(String holder, long leaseId) {
        long weight = leasesPerSample();
        if (random.nextLong(weight) == 0) {
            lessor.find(leaseId).ifPresent(lease -> {
                samples.add(new Sample(leaseId, lease.serial(), holder, weight));
                holdings.add(holder, weight);
            });
        }
    }

    /// Checks the samples only after so many revocations that one sample has probably ended.
    private synchronized void forgetRevoked() {
        long revokedTotal = lessor.revokedTotal();
        if (revokedTotal - lastRevokedTotal < leasesPerSample()) {
            return;
        }
        lastRevokedTotal = revokedTotal;
        for (Iterator<Sample> all = samples.iterator(); all.hasNext();) {
            Sample sample = all.next();
            if (lessor.find(sample.leaseId()).filter(lease -> lease.serial() == sample.serial())
                    .isEmpty()) {
                all.remove();
                holdings.remove(sample.holder(), sample.weight());
            }
        }
    }
}
