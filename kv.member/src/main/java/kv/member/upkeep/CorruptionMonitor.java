package kv.member.upkeep;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.member.config.CorruptionConfig;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.store.engine.KvHash;

/// While this member leads, periodically compares the hashes of all members and raises the alarm
/// `CORRUPT` for members that differ. Flags enable the checks. They start on one thread, but the
/// responses arrive on others.
public final class CorruptionMonitor {

    private static final Log LOG = Log.of(CorruptionMonitor.class);

    private final CorruptionConfig config;
    private final Parts parts;
    private volatile long checkedRevision;

    /// What the monitor needs from the member.
    ///
    /// @param selfId id of this member
    /// @param leads returns whether this member leads
    /// @param own computes the hash of this member up to a revision; 0 means the newest
    /// @param peers fetches the hashes of the other members
    /// @param storedBytes returns the space in use in the storage engine
    /// @param confirm returns a future that completes when this member has confirmed that it still
    ///     leads and has applied all committed entries
    /// @param compactions returns the hashes that compactions have computed, newest first
    /// @param alarm raises the alarm for a member id; 0 means that the member is unknown
    public record Parts(
            long selfId,
            BooleanSupplier leads,
            LongFunction<CompletableFuture<MemberHash>> own,
            PeerHashes peers,
            LongSupplier storedBytes,
            Supplier<CompletableFuture<Void>> confirm,
            Supplier<List<KvHash>> compactions,
            LongConsumer alarm) {
    }

    public CorruptionMonitor(CorruptionConfig config, Parts parts) {
        this.config = config;
        this.parts = parts;
    }

    /// Creates a loop for each check that is enabled.
    public List<Loop> loops() {
        List<Loop> loops = new ArrayList<>();
        if (config.periodicNs() > 0) {
            LOG.info("enabled corruption checking",
                    "local-member-id", Long.toHexString(parts.selfId()));
            loops.add(asLeader(config.periodicNs(), this::checkAll));
        }
        if (config.compactions()) {
            loops.add(asLeader(config.compactionsNs(), this::checkCompactions));
        }
        return loops;
    }

    private Loop asLeader(long intervalNs, Supplier<CompletableFuture<Void>> check) {
        return new PeriodicLoop(intervalNs, intervalNs, unused -> !parts.leads().getAsBoolean()
                ? PeriodicLoop.DONE : check.get().exceptionally(failure -> {
                    LOG.warn("failed to check hash KV", "error", failure.getMessage());
                    return null;
                }));
    }

    private CompletableFuture<Void> checkAll() {
        long storedBytes = parts.storedBytes().getAsLong();
        return parts.own().apply(0).thenCompose(before ->
                parts.peers().ask(before.hash().revision(), storedBytes).thenCompose(peers ->
                        parts.confirm().get().thenCompose(nothing -> parts.own().apply(0))
                                .thenAccept(after -> PeriodicCheck
                                        .firstInconsistent(parts.selfId(), before, after, peers)
                                        .ifPresent(parts.alarm()))));
    }

    private CompletableFuture<Void> checkCompactions() {
        LOG.info("starting compact hash check",
                "local-member-id", Long.toHexString(parts.selfId()));
        List<KvHash> unchecked = parts.compactions().get().stream()
                .filter(hash -> hash.revision() > checkedRevision).toList();
        return checkCompactions(unchecked, 0);
    }

    /// Compares the hashes of compactions, the newest one first, until all members have the hash of
    /// one of them.
    private CompletableFuture<Void> checkCompactions(List<KvHash> hashes, int checked) {
        if (checked == hashes.size()) {
            LOG.info("finished compaction hash check", "number-of-hashes-checked", checked);
            return CompletableFuture.completedFuture(null);
        }
        KvHash own = hashes.get(checked);
        // Members keep the hashes of compactions, so a frozen member must not get more time.
        return parts.peers().ask(own.revision(), 0).thenCompose(peers -> {
            if (peers.isEmpty()) {
                return checkCompactions(hashes, checked + 1);
            }
            switch (CompactionCheck.compare(parts.selfId(), own, peers)) {
                case CompactionCheck.Open open -> {
                    return checkCompactions(hashes, checked + 1);
                }
                case CompactionCheck.Same same -> checkedRevision = own.revision();
                case CompactionCheck.Different(List<Long> members) ->
                        members.forEach(parts.alarm()::accept);
            }
            LOG.info("finished compaction hash check", "number-of-hashes-checked", checked + 1);
            return CompletableFuture.completedFuture(null);
        });
    }
}
