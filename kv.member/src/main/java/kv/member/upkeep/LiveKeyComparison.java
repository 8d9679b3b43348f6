package kv.member.upkeep;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.report.KeyDifference;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.Network;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.store.mvcc.LiveKeyChecksums;
import kv.store.mvcc.LiveKeyChecksums.Sample;
import kv.store.schema.MemberRow;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Compares this member's revision and live keys with those of each other member, at an equal log
/// index. Every member compares, because the leader may run etcd or an earlier release.
///
/// It reports each difference, and passes each [LiveKeysRound] to its [Judge]. In the report, a
/// peer that does not respond keeps its previous result, so that a timeout hides no difference.
///
/// The loop runs on one thread. Responses arrive on other threads, and the lock guards the results.
public final class LiveKeyComparison implements Loop {

    private static final Log LOG = Log.of(LiveKeyComparison.class);
    /// The pause doubles after each round. It begins short, because an operator checks the status
    /// right after a restore. It stays short at a contradicted member, which must know who else is.
    private static final long FIRST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long TIMEOUT_MS = 10_000;
    private static final int HTTP_OK = 200;
    private static final int HTTP_NOT_FOUND = 404;

    private final long clusterId;
    private final long selfId;
    private final Supplier<LiveKeyChecksums> checksums;
    private final Supplier<Membership> membership;
    private final Network network;
    private final Judge judge;
    private final Map<Long, Result> resultsByPeerId = new HashMap<>();
    private long pauseNs = FIRST_PAUSE_NS;
    private long nextRoundNs = Long.MAX_VALUE;

    /// Keeps the verdict on this member's data.
    interface Judge {

        /// What this member tells the others about its data.
        DataMark mark();

        /// Called with each mark that another member has sent.
        void onMark(long memberId, DataMark mark);

        /// Runs a round, or several, and updates the verdict.
        ///
        /// @param round begins a round, and returns its [LiveKeysRound#result()]
        void judgeKeys(Supplier<CompletableFuture<OptionalLong>> round);
    }

    /// Two samples of the same index.
    ///
    /// @param source the origin of the local sample, which a received snapshot replaces
    private record Result(LiveKeyChecksums source, Sample local, Sample remote) {

        boolean differs() {
            return !local.equals(remote);
        }
    }

    /// @param checksums returns the checksums of this member's current state
    LiveKeyComparison(long clusterId, long selfId, Supplier<LiveKeyChecksums> checksums,
            Supplier<Membership> membership, Network network, Judge judge) {
        this.judge = judge;
        this.clusterId = clusterId;
        this.selfId = selfId;
        this.checksums = checksums;
        this.membership = membership;
        this.network = network;
    }

    /// This member's [LiveKeysPage]. Any thread.
    public String page() {
        return new LiveKeysPage(judge.mark(), checksums.get().samples()).format(clusterId, selfId);
    }

    /// One difference for each current member whose data differs from the local data. Any thread.
    public synchronized List<KeyDifference> differences() {
        Membership members = membership.get();
        List<KeyDifference> differences = new ArrayList<>();
        for (MemberRow peer : members.members()) {
            Result result = resultsByPeerId.get(peer.id());
            if (result != null && result.differs() && result.source() == checksums.get()) {
                String ownName =
                        members.find(selfId).map(PeerHashes::name).orElse(Long.toHexString(selfId));
                differences.add(new KeyDifference(result.local().index(),
                        side(ownName, result.local()),
                        side(PeerHashes.name(peer), result.remote())));
            }
        }
        return differences;
    }

    private static KeyDifference.Side side(String member, Sample sample) {
        return new KeyDifference.Side(member, sample.revision(), sample.keyCount());
    }

    @Override
    public int doWork(long nowNs) {
        long longestNs = judge.mark().isDoubted() ? FIRST_PAUSE_NS : pauseNs;
        if (nextRoundNs == Long.MAX_VALUE || nextRoundNs - nowNs > longestNs) {
            nextRoundNs = nowNs + longestNs;
        } else if (nextRoundNs - nowNs <= 0) {
            pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
            nextRoundNs = nowNs + pauseNs;
            forgetRemovedMembers();
            judge.judgeKeys(this::askPeers);
        }
        return 0;
    }

    @Override
    public long nextDeadlineNs() {
        return nextRoundNs;
    }

    private synchronized void forgetRemovedMembers() {
        resultsByPeerId.keySet().removeIf(id -> membership.get().find(id).isEmpty());
    }

    private CompletableFuture<OptionalLong> askPeers() {
        Membership members = membership.get();
        Optional<MemberRow> self = members.find(selfId);
        if (self.isEmpty()) {
            return CompletableFuture.completedFuture(OptionalLong.empty());
        }
        var round = new LiveKeysRound(self.get(), members, checksums.get());
        CompletableFuture.allOf(members.members().stream()
                .filter(peer -> peer.id() != selfId && !peer.peerUrls().isEmpty())
                .map(peer -> network.askAny(peer.peerUrls().stream().map(URI::create).toList(),
                                url -> PeerRequest.get(url, LiveKeysPage.PATH, TIMEOUT_MS))
                        .thenAccept(answer -> onAnswer(peer, answer, round)))
                .toArray(CompletableFuture[]::new)).whenComplete((all, failure) -> round.onEnd());
        return round.result();
    }

    private void onAnswer(MemberRow peer, PeerAnswer answer, LiveKeysRound round) {
        if (answer.status() == HTTP_NOT_FOUND) {
            // The peer runs etcd or an earlier release now, so no comparison could end a report.
            forget(peer);
            judge.onMark(peer.id(), DataMark.NONE);
        } else if (answer.status() == HTTP_OK) {
            LiveKeysPage.parse(clusterId, peer.id(), answer.text()).ifPresent(page -> {
                compareAtNewestCommonIndex(page.samples())
                        .ifPresent(result -> onResult(peer, result));
                judge.onMark(peer.id(), page.mark());
                round.onPage(peer.id(), page);
            });
        }
    }

    private synchronized void forget(MemberRow peer) {
        resultsByPeerId.remove(peer.id());
    }

    private Optional<Result> compareAtNewestCommonIndex(List<Sample> remoteSamples) {
        LiveKeyChecksums source = checksums.get();
        Result newest = null;
        for (Sample remote : remoteSamples) {
            Optional<Sample> local = source.at(remote.index());
            if (local.isPresent() && (newest == null || remote.index() > newest.local().index())) {
                newest = new Result(source, local.get(), remote);
            }
        }
        return Optional.ofNullable(newest);
    }

    private synchronized void onResult(MemberRow peer, Result result) {
        Result previous = resultsByPeerId.get(peer.id());
        // The further a member falls behind, the older is the newest common index.
        if (previous != null && previous.local().index() > result.local().index()) {
            return;
        }
        resultsByPeerId.put(peer.id(), result);
        boolean differed = previous != null && previous.differs();
        if (result.differs() && !differed) {
            LOG.warn("this member and another member have different data after the same log entry",
                    "remote-member", PeerHashes.name(peer), "index", result.local().index(),
                    "local-revision", result.local().revision(),
                    "remote-revision", result.remote().revision(),
                    "local-keys", result.local().keyCount(),
                    "remote-keys", result.remote().keyCount(),
                    "next-step", "copy the data directories of all members before you replace"
                            + " any; see Members differ in docs/recovery.md");
        } else if (differed && !result.differs()) {
            LOG.info("this member and another member have the same revision and keys again",
                    "remote-member", PeerHashes.name(peer), "index", result.local().index());
        }
    }
}
