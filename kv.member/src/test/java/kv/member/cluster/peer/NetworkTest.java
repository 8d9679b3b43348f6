package kv.member.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;
import org.junit.jupiter.api.Test;

/// Sends requests to a member with two addresses, of which only one responds.
class NetworkTest {

    private static final URI DEAD = URI.create("http://10.0.0.1:2380");
    private static final URI ALIVE = URI.create("http://10.0.1.1:2380");
    private static final Function<URI, PeerRequest> QUESTION =
            url -> PeerRequest.get(url, "/leases", 1_000);

    private final List<URI> asked = new ArrayList<>();
    private final Map<String, String> headers = new HashMap<>();
    private final Network network = new Network() {
        @Override
        public PeerLinks links(PeerIdentity self, PeerEvents events) {
            throw new AssertionError("nobody links");
        }

        @Override
        public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
            asked.add(request.url());
            headers.putAll(request.headers());
            return request.url().equals(ALIVE)
                    ? CompletableFuture.completedFuture(
                            PeerAnswer.of(500, Map.of(), "busy".getBytes()))
                    : CompletableFuture.failedFuture(new IOException("no route"));
        }
    };

    @Test
    void usesTheNextUrlIfTheFirstDoesNotRespond() {
        assertEquals(500, network.askAny(List.of(DEAD, ALIVE), QUESTION).join().status());
        assertEquals(List.of(DEAD, ALIVE), asked);
    }

    @Test
    void acceptsErrorResponses() {
        network.askAny(List.of(ALIVE, DEAD), QUESTION).join();
        assertEquals(List.of(ALIVE), asked);
    }

    @Test
    void failsIfNoUrlResponds() {
        assertTrue(network.askAny(List.of(DEAD, DEAD), QUESTION).isCompletedExceptionally());
        assertEquals(2, asked.size());
    }

    @Test
    void aPromotionFindsTheLeaderAtItsSecondUrl() {
        RemoteCluster remote = new RemoteCluster(network, 1_000);
        assertEquals(new RemoteCluster.Refused(500, "busy"),
                remote.promote(List.of(DEAD, ALIVE), 7, Optional.empty()).join());
    }

    @Test
    void aPromotionCarriesTheTokenThatAnEtcdLeaderChecks() {
        new RemoteCluster(network, 1_000).promote(List.of(ALIVE), 7, Optional.of("abc.1")).join();
        assertEquals(Map.of("Authorization", "abc.1"), headers);
    }
}
