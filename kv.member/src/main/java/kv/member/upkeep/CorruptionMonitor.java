package kv.member.upkeep;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import kv.member.config.CorruptionConfig;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.store.engine.KvHash;

/// While this member leads, periodically compares the hashes of all members and raises the alarm
/// `CORRUPT` for members that differ. Flags enable the checks. The loop runs on one thread, but the
/// responses arrive on others. At most one check of each type is in progress.
public final class CorruptionMonitor implements Loop {

    private static final Log LOG = Log.of(CorruptionMonitor.class);

    private final CorruptionConfig config;
    private final Parts parts;
    private final AtomicBoolean periodic = new AtomicBoolean();
    private final AtomicBoolean compactions = new AtomicBoolean();
    private long nextPeriodicNs;
    private long nextCompactionsNs;
    private volatile long checkedRevision;

    /// What the monitor needs from the member.
    ///
    /// @param selfId id of this member
    /// @param leads returns whether this member leads
    /// @param own computes the hash of this member up to a revision; 0 means the newest
    /// @param peers fetches the hashes of the other members
    /// @param confirm returns a future that completes when this member has confirmed that it still
    ///     leads and has applied all committed entries
    /// @param compactions returns the hashes that compactions have computed, newest first
    /// @param alarm raises the alarm for a member id; 0 means that the member is unknown
    public record Parts(
            long selfId,
            BooleanSupplier leads,
            LongFunction<CompletableFuture<MemberHash>> own,
            PeerHashes peers,
            Supplier<CompletableFuture<Void>> confirm,
            Supplier<List<KvHash>> compactions,
            LongConsumer alarm) {
    }

    public CorruptionMonitor(CorruptionConfig config, Parts parts) {
        this.config = config;
        this.parts = parts;
        if (config.periodicNs() > 0) {
            LOG.info("enabled corruption checking",
                    "local-member-id", Long.toHexString(parts.selfId()));
        }
    }

    @Override
    public String roleName() {
        return "kvd-corruption";
    }

    @Override
    public int doWork(long nowNs) {
        if (nextPeriodicNs == 0) {
            nextPeriodicNs = config.periodicNs() > 0
                    ? nowNs + config.periodicNs() : Long.MAX_VALUE;
            nextCompactionsNs = config.compactions()
                    ? nowNs + config.compactionsNs() : Long.MAX_VALUE;
        }
        if (due(nextPeriodicNs, nowNs)) {
            nextPeriodicNs = nowNs + config.periodicNs();
            begin(periodic, this::checkAll);
        }
        if (due(nextCompactionsNs, nowNs)) {
            nextCompactionsNs = nowNs + config.compactionsNs();
            begin(compactions, this::checkCompactions);
        }
        return 0;
    }

    private static boolean due(long atNs, long nowNs) {
        return atNs != Long.MAX_VALUE && atNs - nowNs <= 0;
    }

    @Override
    public long nextDeadlineNs() {
        return Math.min(nextPeriodicNs, nextCompactionsNs);
    }

    private void begin(AtomicBoolean running, Supplier<CompletableFuture<Void>> check) {
        if (parts.leads().getAsBoolean() && running.compareAndSet(false, true)) {
            check.get().whenComplete((_, failure) -> {
                running.set(false);
                if (failure != null) {
                    LOG.warn("failed to check hash KV", "error", failure.getMessage());
                }
            });
        }
    }

    private CompletableFuture<Void> checkAll() {
        return parts.own().apply(0).thenCompose(before ->
                parts.peers().ask(before.hash().revision()).thenCompose(peers ->
                        parts.confirm().get().thenCompose(_ -> parts.own().apply(0))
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
        return parts.peers().ask(own.revision()).thenCompose(peers -> {
            if (peers.isEmpty()) {
                return checkCompactions(hashes, checked + 1);
            }
            switch (CompactionCheck.compare(parts.selfId(), own, peers)) {
                case CompactionCheck.Open _ -> {
                    return checkCompactions(hashes, checked + 1);
                }
                case CompactionCheck.Same _ -> checkedRevision = own.revision();
                case CompactionCheck.Different(List<Long> members) ->
                        members.forEach(parts.alarm()::accept);
            }
            LOG.info("finished compaction hash check", "number-of-hashes-checked", checked + 1);
            return CompletableFuture.completedFuture(null);
        });
    }
}
