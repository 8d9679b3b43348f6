package kv.member.cluster.peer;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import kv.api.pb.raftpb.Message;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// The network to other members. Simulations replace it.
public interface Network {

    /// The network of a member that is alone in its cluster.
    Network NONE = new Network() {
        @Override
        public PeerLinks links(PeerIdentity self, PeerEvents events) {
            return new NoLinks();
        }

        @Override
        public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
            return CompletableFuture.failedFuture(new IOException("there is no network"));
        }
    };

    /// Opens the links from a member to the others. Called once.
    PeerLinks links(PeerIdentity self, PeerEvents events);

    /// The single thread that serves all links, if there is one. It runs until the member is
    /// closed.
    default Optional<ScheduledExecutorService> thread() {
        return Optional.empty();
    }

    /// Whether a transport plugin of this member dials URLs with a scheme that etcd lacks.
    default boolean dials(String scheme) {
        return false;
    }

    /// Sends an HTTP request to a member's peer port. Raft messages use the links instead.
    ///
    /// @return the response; fails with an [IOException] if there is none before the timeout
    CompletableFuture<PeerAnswer> ask(PeerRequest request);

    /// Sends a request to the URLs of a member, one after the other, until one responds.
    ///
    /// @param urls at least one
    /// @param request creates the request for a URL
    /// @return the result of the last URL that was tried
    default CompletableFuture<PeerAnswer> askAny(
            List<URI> urls, Function<URI, PeerRequest> request) {
        CompletableFuture<PeerAnswer> answer = ask(request.apply(urls.getFirst()));
        return urls.size() == 1 ? answer : answer.exceptionallyCompose(
                failure -> askAny(urls.subList(1, urls.size()), request));
    }

    /// Links to no other members.
    final class NoLinks implements PeerLinks {

        private NoLinks() {
        }

        @Override
        public void send(List<Message> messages) {
            // there is no member that could receive them
        }

        @Override
        public void connect(long id, List<URI> urls) {
            // there are no other members
        }

        @Override
        public void disconnect(long id) {
            // there are no other members
        }

        @Override
        public long activeSinceNs(long id) {
            return NEVER;
        }

        @Override
        public int active() {
            return 0;
        }

        @Override
        public OptionalDouble roundTripSeconds(long id) {
            return OptionalDouble.empty();
        }

        @Override
        public void close() {
            // there are no connections
        }
    }
}
