package kv.member.upkeep;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.CorruptionConfig;
import kv.member.loop.Loop;
import kv.store.engine.CompactionHashes;
import kv.store.mvcc.MvccStore;

/// The checks for damage that raise no alarm, and what they have found. Any thread.
public final class Integrity {

    private final MvccStore store;
    private final PeerHashes peers;
    private final HashWatch hashes;
    private final Optional<FileVerification> files;
    private final List<Loop> loops = new ArrayList<>();

    /// @param leads whether this member leads, and has applied an entry of its term
    /// @param verified the member's files
    public Integrity(CorruptionConfig config, MvccStore store, PeerHashes peers,
            BooleanSupplier leads, FileVerification.Parts verified, MetricRegistry metrics) {
        this.store = store;
        this.peers = peers;
        hashes = new HashWatch(
                () -> leads.getAsBoolean() && !holdsNone(), () -> peers.askHeld(own()));
        metrics.gauge("kvd_members_with_different_data", "At the leader: the number of"
                + " members whose digest of a compaction differs from that of the others.",
                Map.of(), () -> hashes.result().different().size());
        files = Optional.of(config.filesNs()).filter(ns -> ns > 0)
                .map(ns -> new FileVerification(ns, verified, metrics));
        loops.add(hashes.loop(config.compactionsNs()));
        files.ifPresent(loops::add);
    }

    /// The loops of the checks.
    public List<Loop> loops() {
        return List.copyOf(loops);
    }

    /// Whether this member is among those that differ. Compares now, because a new leader has no
    /// result yet.
    public CompletableFuture<Boolean> differs() {
        Optional<String> self = peers.ownName();
        return holdsNone() ? CompletableFuture.completedFuture(false)
                : peers.askHeld(own()).thenApply(all ->
                        self.filter(HashWatch.compare(all).different()::contains).isPresent());
    }

    private boolean holdsNone() {
        return own().digests().isEmpty() && own().newestFirst().isEmpty();
    }

    private CompactionHashes own() {
        return store.committer().hashes();
    }

    /// The answer to `/kvd/integrity`.
    public JsonObject report() {
        HashWatch.Result result = hashes.result();
        var different = new JsonArray();
        result.different().forEach(different::add);
        var json = new JsonObject();
        json.addProperty("revision", result.revision());
        json.add("different", different);
        json.addProperty("majority", result.majority());
        json.addProperty("logDamaged", files.flatMap(FileVerification::damage).isPresent());
        return json;
    }
}
