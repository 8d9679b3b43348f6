package kv.member.upkeep;

import com.google.gson.Gson;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import kv.store.engine.CompactionDigest;
import kv.store.engine.KvHash;
import kv.transport.peer.client.PeerAnswer;

/// The HTTP pages on the peer port with the digests and hashes of a member's latest compactions.
/// etcd's `/members/hashkv` would read all data if the member does not hold the hash; these pages
/// never read any. Stateless.
public final class ChecksumPages {

    /// The path of the page with etcd's hashes, which are all that earlier releases of kvd compare.
    public static final String HASHES_PATH = "/members/compaction-hashes";

    /// The path of the page with the digests.
    public static final String DIGESTS_PATH = "/members/digests";

    private static final int HTTP_OK = 200;
    private static final int DIGEST_FIELD_COUNT = 3;
    private static final CompactionDigest NO_DIGEST = new CompactionDigest(0, 0, 0);

    private ChecksumPages() {
    }

    /// The JSON page for these hashes: for each, an array of hash, revision and previous compact
    /// revision.
    public static String hashesText(List<KvHash> hashes) {
        return new Gson().toJson(hashes.stream().map(hash ->
                new long[] {Integer.toUnsignedLong(hash.hash()), hash.revision(),
                    hash.compactRevision()}).toArray(long[][]::new));
    }

    /// The JSON page for these digests: for each, an array of value, compact revision, revision and
    /// the member's [DataMark]. A member with a mark but without digests sends one of zeros.
    static String digestsText(List<CompactionDigest> digests, DataMark mark) {
        long code = (mark.isDoubted() ? DataMark.CONTRADICTED : mark).code;
        return new Gson().toJson(
                (digests.isEmpty() && mark != DataMark.NONE ? List.of(NO_DIGEST) : digests).stream()
                        .map(digest -> new long[] {
                            digest.value(), digest.compactRevision(), digest.revision(), code})
                        .toArray(long[][]::new));
    }

    /// Fetches the hashes and digests of a member. A page that it does not serve, or not in time,
    /// counts as empty.
    ///
    /// @param get requests a path from the member
    static CompletableFuture<DigestMonitor.MemberChecksums> fetch(
            String member, boolean voter, Function<String, CompletableFuture<PeerAnswer>> get) {
        var hashes = parse(get.apply(HASHES_PATH), row -> new KvHash((int) row[0], row[1], row[2]));
        CompletableFuture<PeerAnswer> page = get.apply(DIGESTS_PATH);
        var digests = parse(page, row -> new CompactionDigest(row[0], row[1], row[2]));
        var marks =
                parse(page, row -> row.length > DIGEST_FIELD_COUNT ? row[DIGEST_FIELD_COUNT] : 0);
        return CompletableFuture.allOf(hashes, digests, marks)
                .thenApply(nothing -> new DigestMonitor.MemberChecksums(
                        member, hashes.join(),
                        digests.join().stream().filter(one -> !one.equals(NO_DIGEST)).toList(),
                        voter, marks.join().contains(DataMark.CONTRADICTED.code),
                        marks.join().contains(DataMark.TRUSTED.code)));
    }

    private static <T> CompletableFuture<List<T>> parse(
            CompletableFuture<PeerAnswer> page, Function<long[], T> row) {
        return page.thenApply(answer -> answer.status() != HTTP_OK ? List.<T>of()
                : Stream.of(new Gson().fromJson(answer.text(), long[][].class)).map(row).toList())
                .exceptionally(failure -> List.of());
    }
}
