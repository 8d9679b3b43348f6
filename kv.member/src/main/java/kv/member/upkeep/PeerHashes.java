package kv.member.upkeep;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.Network;
import kv.member.config.TimingConfig;
import kv.member.log.Log;
import kv.store.engine.CompactionHashes;
import kv.store.engine.KvHash;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Requests hashes from the other members, on their peer ports. Any thread; does not block.
public final class PeerHashes {

    private static final Log LOG = Log.of(PeerHashes.class);
    private static final Gson GSON = new Gson();
    private static final String PATH = "/members/hashkv";
    private static final int OK = 200;
    /// The lowest speed at which another member is assumed to hash its data.
    private static final long HASHED_BYTES_PER_SECOND = 8 << 20;

    private final Network network;
    private final Supplier<Membership> membership;
    private final long selfId;
    private final String clusterId;
    private final long timeoutMs;
    private final long heldTimeoutMs;

    /// @param clusterId the cluster's id in hexadecimal
    public PeerHashes(Network network, Supplier<Membership> membership, long selfId,
            String clusterId, TimingConfig timing) {
        this.network = network;
        this.membership = membership;
        this.selfId = selfId;
        this.clusterId = clusterId;
        timeoutMs = timing.requestTimeoutMs();
        // These requests read no data, and a snapshot waits for them.
        heldTimeoutMs = 1_000 + timing.electionMs();
    }

    /// Requests the hashes of the other voters up to a revision, sorted by member id. Learners are
    /// left out, because their data must neither raise an alarm nor refuse a voter's start.
    ///
    /// @param storedBytes extends the timeout by the time for hashing that much data
    public CompletableFuture<List<PeerHash>> ask(long revision, long storedBytes) {
        List<CompletableFuture<PeerHash>> asked = membership.get().members().stream()
                .filter(member -> member.id() != selfId && !member.peerUrls().isEmpty())
                .filter(member -> !member.learner())
                .map(member -> askOne(member, revision, storedBytes))
                .toList();
        return all(asked);
    }

    /// Like [#ask(long, long)], for one member.
    public CompletableFuture<PeerHash> askOne(MemberRow member, long revision, long storedBytes) {
        long limitMs = timeoutMs + TimeUnit.SECONDS.toMillis(storedBytes / HASHED_BYTES_PER_SECOND);
        return ask(member, member.peerUrls(), revision, limitMs, "");
    }

    /// Collects the digests and hashes that all members hold from their compactions.
    ///
    /// @param own those of this member
    CompletableFuture<List<DigestMonitor.MemberChecksums>> askHeld(CompactionHashes own) {
        return askHeld(own, row -> true);
    }

    /// Like [#askHeld(CompactionHashes)], without the other learners.
    CompletableFuture<List<DigestMonitor.MemberChecksums>> askVoters(CompactionHashes own) {
        return askHeld(own, member -> !member.learner() || member.id() == selfId);
    }

    private CompletableFuture<List<DigestMonitor.MemberChecksums>> askHeld(
            CompactionHashes own, Predicate<MemberRow> asked) {
        return all(membership.get().members().stream()
                .filter(member -> !member.peerUrls().isEmpty()).filter(asked)
                .map(member -> member.id() == selfId
                        ? CompletableFuture.completedFuture(new DigestMonitor.MemberChecksums(
                                name(member), own.comparable(), own.digests(), !member.learner(),
                                false, false))
                        : ChecksumPages.fetch(
                                name(member), !member.learner(), at -> get(member, at)))
                .toList());
    }

    private CompletableFuture<PeerAnswer> get(MemberRow member, String path) {
        return network.askAny(member.peerUrls().stream().map(URI::create).toList(),
                url -> PeerRequest.get(url, path, heldTimeoutMs));
    }

    long selfId() {
        return selfId;
    }

    Membership membership() {
        return membership.get();
    }

    /// The name of this member in [#askHeld]; empty if it is no member.
    Optional<String> ownName() {
        return name(selfId);
    }

    Optional<String> name(long id) {
        return membership.get().find(id).map(PeerHashes::name);
    }

    /// The id of the member that has a name in [#askHeld]; empty if it has been removed.
    Optional<Long> id(String name) {
        return membership.get().members().stream().filter(member -> name(member).equals(name))
                .map(MemberRow::id).findAny();
    }

    /// With the id, because names need not differ.
    static String name(MemberRow member) {
        return member.name() + " (" + Long.toHexString(member.id()) + ")";
    }

    private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> asked) {
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(nothing -> asked.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<PeerHash> ask(
            MemberRow member, List<String> urls, long revision, long limitMs, String refusal) {
        if (urls.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new PeerHash(member.id(), member.peerUrls(), Optional.empty(), refusal));
        }
        return network.ask(question(URI.create(urls.getFirst()), revision, limitMs))
                .handle((answer, failure) -> {
                    Optional<MemberHash> held = failure == null ? held(answer) : Optional.empty();
                    return held.isPresent() ? CompletableFuture.completedFuture(
                            new PeerHash(member.id(), member.peerUrls(), held, ""))
                            : next(member, urls, revision, limitMs,
                                    failure == null ? answer.text() : failure.getMessage());
                })
                .thenCompose(hash -> hash);
    }

    private CompletableFuture<PeerHash> next(
            MemberRow member, List<String> urls, long revision, long limitMs, String refusal) {
        LOG.warn("failed hash kv request", "local-member-id", Long.toHexString(selfId),
                "requested-revision", revision, "remote-peer-endpoint", urls.getFirst(),
                "error", refusal);
        return ask(member, urls.subList(1, urls.size()), revision, limitMs,
                String.valueOf(refusal));
    }

    private PeerRequest question(URI url, long revision, long limitMs) {
        byte[] body = ("{\"revision\":" + revision + "}").getBytes(StandardCharsets.UTF_8);
        return new PeerRequest("GET", url, PATH, Map.of("Content-Type", "application/json",
                PeerIdentity.CLUSTER_ID, clusterId), body, limitMs);
    }

    private static Optional<MemberHash> held(PeerAnswer answer) {
        if (answer.status() != OK) {
            return Optional.empty();
        }
        try {
            JsonObject json = GSON.fromJson(answer.text(), JsonObject.class);
            JsonObject header = json.getAsJsonObject("header");
            return Optional.of(new MemberHash(new KvHash((int) number(json, "hash"),
                    number(json, "hash_revision"), number(json, "compact_revision")),
                    header == null ? 0 : number(header, "revision")));
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
    }

    /// Returns a number in the response. A missing field means 0.
    private static long number(JsonObject json, String name) {
        return json.has(name) ? json.get(name).getAsLong() : 0;
    }
}
