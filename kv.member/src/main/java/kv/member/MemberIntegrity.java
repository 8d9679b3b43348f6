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

    private final HashWatch hashes;
    private final Loop comparisons;
    private final Optional<FileVerification> files;

    MemberIntegrity(OpenedMember member, ReadPool pool) {
        hashes = new HashWatch(
                () -> member.leadingTerm() != 0 && !own(member).isEmpty(), () -> askAll(member));
        comparisons = hashes.loop(member.config().corruption().compactionsNs());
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
        return Stream.concat(Stream.of(comparisons), files.stream()).toList();
    }

    /// Compares now, because a new leader has no result yet: whether the member is among those
    /// that differ.
    static CompletableFuture<Boolean> differs(OpenedMember member) {
        Optional<String> self = member.state().cluster().membership().members().stream()
                .filter(row -> row.id() == member.id()).map(MemberIntegrity::name).findAny();
        return own(member).isEmpty() ? CompletableFuture.completedFuture(false)
                : askAll(member).thenApply(all ->
                        self.filter(HashWatch.compare(all).different()::contains).isPresent());
    }

    private static List<KvHash> own(OpenedMember member) {
        return member.state().store().committer().hashes().newestFirst();
    }

    private static CompletableFuture<List<HashWatch.Held>> askAll(OpenedMember member) {
        List<CompletableFuture<HashWatch.Held>> asked =
                member.state().cluster().membership().members().stream()
                        .filter(row -> !row.peerUrls().isEmpty())
                        .map(row -> ask(member, row)
                                .thenApply(held -> new HashWatch.Held(name(row), held)))
                        .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(_ -> asked.stream().map(CompletableFuture::join).toList());
    }

    private static CompletableFuture<List<KvHash>> ask(OpenedMember member, MemberRow row) {
        return row.id() == member.id() ? CompletableFuture.completedFuture(own(member))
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
