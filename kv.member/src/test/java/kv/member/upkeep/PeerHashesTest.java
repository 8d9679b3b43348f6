package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.Network;
import kv.member.config.CorruptionConfig;
import kv.member.config.TimingConfig;
import kv.member.loop.Loop;
import kv.store.engine.KvHash;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;
import org.junit.jupiter.api.Test;

class PeerHashesTest implements Network {

    private final List<Duration> timeouts = new ArrayList<>();

    @Override
    public PeerLinks links(PeerIdentity self, PeerEvents events) {
        return NONE.links(self, events);
    }

    @Override
    public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
        timeouts.add(Duration.ofMillis(request.timeoutMs()));
        return NONE.ask(request);
    }

    @Test
    void onlyAHashOfAllDataGetsTimeForThatData() {
        var other = new MemberRow(2, List.of("http://127.0.0.1:1"), false, "m2", List.of());
        var hashes = new PeerHashes(this, () -> Membership.EMPTY.with(other), 1, "c",
                new TimingConfig(100, 1_000, true, true, 0, false, OptionalLong.empty()));

        var own = new MemberHash(new KvHash(7, 5, 1), 5, true);
        var parts = new CorruptionMonitor.Parts(1, () -> true,
                revision -> CompletableFuture.completedFuture(own), hashes, () -> 100L << 30,
                CompletableFuture::new, () -> List.of(own.hash()), id -> fail("an alarm"));
        for (Loop check : new CorruptionMonitor(new CorruptionConfig(false, 1, true, 1, 0), parts)
                .loops()) {
            check.doWork(0);
            check.doWork(1);
        }

        assertEquals(List.of(Duration.ofSeconds(12_807), Duration.ofSeconds(7)), timeouts);
    }

    @Test
    void theCorruptionChecksAskNoLearner() {
        List<String> urls = List.of("http://127.0.0.1:1");
        Membership members = Membership.EMPTY.with(new MemberRow(2, urls, false, "m2", List.of()))
                .with(new MemberRow(3, urls, true, "m3", List.of()));
        var hashes = new PeerHashes(this, () -> members, 1, "c",
                new TimingConfig(100, 1_000, true, true, 0, false, OptionalLong.empty()));

        assertEquals(List.of(2L), hashes.ask(5, 0).join().stream().map(PeerHash::id).toList());
    }
}
