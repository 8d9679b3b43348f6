package kv.member.upkeep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kv.api.report.IntegrityReport;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine.Garbage;
import kv.member.config.CorruptionConfig;
import kv.member.loop.Loop;
import kv.member.loop.Periodic;
import kv.store.engine.CompactionHashes;
import kv.store.mvcc.MvccStore;

/// Runs the checks for damaged data that raise no alarm, and reports their results. Any thread.
public final class Integrity {

    private final MvccStore store;
    private final PeerHashes peers;
    private final Quarantine quarantine;
    private final HashWatch hashes;
    private final Optional<FileVerification> files;
    private final Supplier<Garbage> garbage;
    private final List<Loop> loops = new ArrayList<>();

    /// @param leads whether this member leads, and has applied an entry of its term
    /// @param verified what the verification of the member's files needs
    /// @param garbage returns the storage engine's deleted but unreclaimed bytes, which the report
    ///     includes
    public Integrity(CorruptionConfig config, Quarantine quarantine, BooleanSupplier leads,
            FileVerification.Parts verified, Supplier<Garbage> garbage, MetricRegistry metrics) {
        this.garbage = garbage;
        this.quarantine = quarantine;
        store = quarantine.parts().store();
        peers = quarantine.parts().peers();
        hashes = new HashWatch(() -> leads.getAsBoolean() && !own().isEmpty(), this::askAll);
        metrics.gauge("kvd_members_with_different_data", "At the leader: the number of"
                + " members whose digest of a compaction differs from that of the others.",
                Map.of(), () -> hashes.result().different().size());
        metrics.gauge("kvd_data_contradicted", "1 while a majority of the voters has other data"
                + " than this member, which then gives up the leadership and sends no snapshot.",
                Map.of(), () -> quarantine.contradicted() ? 1 : 0);
        files = Optional.of(config.filesNs()).filter(ns -> ns > 0)
                .map(ns -> new FileVerification(ns, verified, metrics));
        loops.add(hashes.loop(config.compactionsNs()));
        loops.add(new Periodic(0, config.compactionsNs(), _ -> quarantine.compare()));
        loops.add(quarantine);
        files.ifPresent(loops::add);
    }

    /// The loops of the checks.
    public List<Loop> loops() {
        return List.copyOf(loops);
    }

    /// Whether this member's data differs from that of the others. Compares now, because a new
    /// leader has no result yet. An operator's trust and an earlier contradiction take precedence.
    public CompletableFuture<Boolean> differs() {
        return quarantine.compareWithAll().thenApply(found -> quarantine.contradicted()
                || !quarantine.trusted() && found.filter(witnesses -> HashWatch
                        .compare(witnesses.all()).different().contains(witnesses.self()))
                        .isPresent());
    }

    /// The verdicts on all members' data that the comparisons have shown, including the comparison
    /// of [#differs].
    public KnownVerdicts verdicts() {
        return quarantine.known();
    }

    private CompletableFuture<List<HashWatch.Held>> askAll() {
        return peers.askHeld(own()).thenApply(all -> {
            quarantine.findings().onCompared(all);
            return all;
        });
    }

    private CompactionHashes own() {
        return store.committer().hashes();
    }

    /// The answer to `/kvd/integrity`.
    public IntegrityReport report() {
        HashWatch.Result result = hashes.result();
        Garbage waiting = garbage.get();
        return new IntegrityReport(result.revision(), List.copyOf(result.different()),
                result.majority(), quarantine.contradicted(), quarantine.trusted(),
                files.flatMap(FileVerification::damage).isPresent(), waiting.bytes(),
                waiting.missingBytes(), store.tombstones().storedBytes());
    }
}
