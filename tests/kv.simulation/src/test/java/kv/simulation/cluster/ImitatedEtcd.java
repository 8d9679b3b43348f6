package kv.simulation.cluster;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.Member;
import kv.member.upkeep.ChecksumPages;
import kv.member.upkeep.LiveKeysPage;
import kv.simulation.world.NetworkHost;
import kv.store.engine.KvHash;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Makes a simulated member look like etcd at its peer port, and records the requests for hashes.
final class ImitatedEtcd implements NetworkHost {

    private static final String HASH_RESPONSE =
            "{\"header\":{\"revision\":%d},\"hash\":%d,\"compact_revision\":%d}";

    /// The revisions of the hashes that were requested.
    final List<Long> hashedRevisions = new ArrayList<>();
    /// Is added to each hash, which then stands for other data.
    int hashOffset;
    /// Is added to the compact revision of each hash.
    int compactionOffset;
    /// Is added to the member's revision in each response.
    int revisionOffset;
    boolean sendsHashes = true;
    boolean keepsCompactionHashes = true;
    private final Machine machine;

    ImitatedEtcd(Machine machine) {
        this.machine = machine;
    }

    @Override
    public boolean up() {
        return machine.up();
    }

    @Override
    public long life() {
        return machine.life();
    }

    @Override
    public void act(Runnable action) {
        machine.act(action);
    }

    @Override
    public CompletableFuture<PeerAnswer> answer(PeerRequest request) {
        return switch (request.path()) {
            case "/version" -> CompletableFuture.completedFuture(
                    response(200, "{\"etcdserver\":\"3.7.1\",\"etcdcluster\":\"3.7.0\"}"));
            case "/members/hashkv" -> hash(Long.parseLong(
                    new String(request.body(), StandardCharsets.UTF_8).replaceAll("\\D", "")));
            case ChecksumPages.DIGESTS_PATH, ChecksumPages.HASHES_PATH, LiveKeysPage.PATH ->
                    CompletableFuture.completedFuture(response(404, ""));
            default -> machine.answer(request);
        };
    }

    private CompletableFuture<PeerAnswer> hash(long revision) {
        hashedRevisions.add(revision);
        var answer = new CompletableFuture<PeerAnswer>();
        Member member = machine.running().member();
        member.loops().apply().run(() -> member.state().store().orderSnapshot(snapshot -> {
            try (snapshot) {
                if (!keepsCompactionHashes && revision > 0
                        && revision <= snapshot.position().compactRevision()) {
                    throw new KvException(ErrorCode.COMPACTED);
                }
                KvHash hash = snapshot.hashKv(revision);
                answer.complete(response(200, HASH_RESPONSE.formatted(
                        snapshot.position().revision() + revisionOffset, hash.hash() + hashOffset,
                        hash.compactRevision() + compactionOffset)));
            } catch (KvException refused) {
                answer.complete(response(400, refused.getMessage()));
            }
        }));
        return sendsHashes ? answer : new CompletableFuture<>();
    }

    private static PeerAnswer response(int status, String text) {
        return PeerAnswer.of(status, Map.of(), text.getBytes(StandardCharsets.UTF_8));
    }
}
