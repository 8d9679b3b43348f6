package kv.member;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kv.member.loop.Loop;
import kv.member.service.ReadLane;
import kv.member.service.ReadPool;
import kv.member.upkeep.FileVerification;
import kv.member.upkeep.HashWatch;
import kv.member.upkeep.HeldHashes;
import kv.store.engine.KvHash;
import kv.store.schema.MemberRow;
import kv.store.wal.WalDirectory;

/// Creates the checks for damage that raise no alarm, and reports what they have found.
final class MemberIntegrity {

    private final OpenedMember member;
    private final HashWatch hashes;
    private final Optional<FileVerification> files;

    MemberIntegrity(OpenedMember member, ReadPool pool) {
        this.member = member;
        hashes = new HashWatch(member.config().corruption().compactionsNs(),
                () -> member.leadingTerm() != 0 && !own().isEmpty(), this::askAll);
        MemberEnvironment world = member.world();
        world.metrics().gauge("kvd_members_with_different_data", "At the leader: the number of"
                + " members whose hash of a compaction differs from that of the others.", Map.of(),
                () -> hashes.result().different().size());
        var parts = new FileVerification.Parts(() -> member.state().store().committer().engine(),
                WalDirectory.of(world.files(), member.config().member().walDirectory()),
                world.clock(), (step, again) -> pool.run(ReadLane.HASH, step, _ -> again.run()));
        files = Optional.of(member.config().corruption().filesNs()).filter(ns -> ns > 0)
                .map(ns -> new FileVerification(ns, parts, world.metrics()));
    }

    List<Loop> loops() {
        return Stream.<Loop>concat(Stream.of(hashes), files.stream()).toList();
    }

    private List<KvHash> own() {
        return member.state().store().committer().hashes().newestFirst();
    }

    private CompletableFuture<List<HashWatch.Held>> askAll() {
        List<CompletableFuture<HashWatch.Held>> asked =
                member.state().cluster().membership().members().stream()
                        .filter(row -> !row.peerUrls().isEmpty())
                        .map(row -> ask(row).thenApply(held -> new HashWatch.Held(name(row), held)))
                        .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(_ -> asked.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<List<KvHash>> ask(MemberRow row) {
        return row.id() == member.id() ? CompletableFuture.completedFuture(own())
                : HeldHashes.ask(member.world().network(), row.peerUrls(),
                        member.config().timing().requestTimeoutMs());
    }

    /// With the id, because names need not differ.
    private static String name(MemberRow row) {
        return row.name() + " (" + Long.toHexString(row.id()) + ")";
    }

    /// The answer to `/kvd/integrity`.
    JsonObject report() {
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
