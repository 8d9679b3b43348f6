package kv.member.upkeep;

import com.google.gson.Gson;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kv.member.cluster.peer.Network;
import kv.store.engine.KvHash;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// The hashes of its latest compactions, which a member serves on its peer port. etcd's
/// `/members/hashkv` would read all data if the member does not hold the hash; this page never
/// reads any. Stateless.
public final class HeldHashes {

    /// The path on the peer port.
    public static final String PATH = "/members/compaction-hashes";

    private static final int OK = 200;

    private HeldHashes() {
    }

    /// The page for these hashes: an array of hash, revision and previous compact revision each.
    public static String text(List<KvHash> hashes) {
        return new Gson().toJson(hashes.stream().map(hash ->
                new long[] {Integer.toUnsignedLong(hash.hash()), hash.revision(),
                    hash.compactRevision()}).toArray(long[][]::new));
    }

    /// Asks a member. The result is empty if it does not respond, or runs etcd or an earlier kvd.
    public static CompletableFuture<List<KvHash>> ask(
            Network network, List<String> peerUrls, long timeoutMs) {
        return network.askAny(peerUrls.stream().map(URI::create).toList(),
                        url -> new PeerRequest("GET", url, PATH, Map.of(), new byte[0], timeoutMs))
                .thenApply(HeldHashes::parse).exceptionally(_ -> List.of());
    }

    private static List<KvHash> parse(PeerAnswer answer) {
        return answer.status() != OK ? List.of()
                : Stream.of(new Gson().fromJson(answer.text(), long[][].class))
                        .map(row -> new KvHash((int) row[0], row[1], row[2])).toList();
    }
}
