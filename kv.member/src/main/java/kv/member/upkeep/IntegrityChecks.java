package kv.member.upkeep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kv.api.report.EtcdAgreement;
import kv.api.report.IntegrityReport;
import kv.api.report.KeyDifference;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine.Garbage;
import kv.member.config.CorruptionConfig;
import kv.member.consensus.apply.EngineLoop;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.store.engine.CompactionHashes;
import kv.store.mvcc.MvccStore;

/// Runs the checks for damaged data that raise no alarm, and reports their results. Any thread.
public final class IntegrityChecks {

    private final MvccStore store;
    private final PeerHashes peers;
    private final DataQuarantine quarantine;
    private final DigestMonitor digestMonitor;
    private final Optional<FileVerification> fileVerification;
    private final EngineLoop engine;
    private final List<Loop> loops = new ArrayList<>();

    /// @param leads whether this member leads, and has applied an entry of its term
    /// @param verified what the verification of the member's files needs
    /// @param engine knows the deleted but unreclaimed bytes, which the report includes
    public IntegrityChecks(CorruptionConfig config, DataQuarantine quarantine,
            BooleanSupplier leads, FileVerification.Dependencies verified,
            EngineLoop engine, MetricRegistry metrics) {
        this.engine = engine;
        this.quarantine = quarantine;
        store = quarantine.dependencies().store();
        peers = quarantine.dependencies().peers();
        digestMonitor = new DigestMonitor(() -> leads.getAsBoolean() && !localHashes().isEmpty(),
                this::askAll);
        metrics.gauge("kvd_members_with_different_data", "At the leader: the number of"
                + " members whose digest of a compaction differs from that of the others.",
                Map.of(), () -> digestMonitor.result().differingMembers().size());
        metrics.gauge("kvd_data_contradicted", "1 while a majority of the voters has other data"
                + " than this member, which then serves no data and gives up the leadership.",
                Map.of(), () -> quarantine.isContradicted() ? 1 : 0);
        fileVerification = Optional.of(config.filesNs()).filter(ns -> ns > 0)
                .map(ns -> new FileVerification(ns, verified, metrics));
        loops.add(digestMonitor.loop(config.compactionsNs()));
        loops.add(new PeriodicLoop(0, config.compactionsNs(), unused -> quarantine.compare()));
        loops.add(quarantine);
        fileVerification.ifPresent(loops::add);
    }

    /// The loops of the checks.
    public List<Loop> loops() {
        return List.copyOf(loops);
    }

    /// Whether this member's data differs from that of the others. Compares now, because a new
    /// leader has no result yet. An operator's trust and an earlier contradiction take precedence.
    public CompletableFuture<Boolean> localDataDiffers() {
        return quarantine.compareWithAll().thenApply(found -> quarantine.isContradicted()
                || !quarantine.isTrusted() && found.filter(witnesses ->
                        DigestMonitor.compare(witnesses.all()).differingMembers()
                                .contains(witnesses.judgedMember())).isPresent());
    }

    /// The verdicts on all members' data that the comparisons have shown, including the comparison
    /// of [#localDataDiffers].
    public KnownDataVerdicts verdicts() {
        return quarantine.knownVerdicts();
    }

    private CompletableFuture<List<DigestMonitor.MemberChecksums>> askAll() {
        return peers.askHeld(localHashes()).thenApply(all -> {
            quarantine.comparisons().onCompared(all);
            return all;
        });
    }

    private CompactionHashes localHashes() {
        return store.committer().hashes();
    }

    /// The answer to `/kvd/integrity`.
    ///
    /// @param keyDifferences the result of the [LiveKeyComparison], on which no check here depends
    /// @param agreement the result of the comparison with etcd, if this member makes one
    public IntegrityReport report(
            List<KeyDifference> keyDifferences, Optional<EtcdAgreement> agreement) {
        DigestMonitor.ComparisonResult result = digestMonitor.result();
        Garbage waiting = engine.garbage();
        return new IntegrityReport(result.revision(), List.copyOf(result.differingMembers()),
                result.hasMajority(), quarantine.isContradicted(), quarantine.isTrusted(),
                fileVerification.flatMap(FileVerification::logDamage).isPresent(), waiting.bytes(),
                waiting.missingBytes(), store.tombstones().storedBytes(engine.releasedRevision()),
                keyDifferences, agreement.orElse(null));
    }
}
