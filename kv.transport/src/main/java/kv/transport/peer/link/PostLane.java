package kv.transport.peer.link;

import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import kv.api.pb.raftpb.Message;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Posts messages to a peer that has not requested a stream, at most four at the same time. Any
/// thread may enqueue messages; the state is confined to the peer's home event loop.
final class PostLane {

    private static final String PATH = "/raft";
    private static final int CONNECTIONS = 4;
    private static final int MAX_MESSAGES = 64;
    private static final long TIMEOUT_MS = 5_000;
    private static final int NO_CONTENT = 204;
    private static final int FORBIDDEN = 403;

    private final PeerContext peer;
    private final MessageQueue queue;
    private final Supplier<Runnable> beginPost;
    private int posting;
    private volatile boolean stopped;

    /// @param beginPost called before each post; its result runs when the peer has confirmed it
    PostLane(PeerContext peer, Supplier<Runnable> beginPost) {
        this.peer = peer;
        this.beginPost = beginPost;
        this.queue = new MessageQueue(MAX_MESSAGES, peer.links().queueBytes());
    }

    /// Enqueues a message.
    ///
    /// @return false if the queue is full or posting was stopped
    boolean offer(Message message) {
        if (stopped || !queue.offer(message)) {
            return false;
        }
        peer.home().execute(this::postNext);
        return true;
    }

    /// Stops posting.
    void stop() {
        stopped = true;
    }

    private void postNext() {
        while (!stopped && posting < CONNECTIONS) {
            Message message = queue.poll();
            if (message == null) {
                return;
            }
            posting++;
            post(message);
        }
    }

    private void post(Message message) {
        URI url = peer.urls().pick();
        Map<String, String> headers = peer.self().requestHeaders();
        headers.put("Content-Type", "application/protobuf");
        byte[] body = message.toByteArray();
        Runnable arrived = beginPost.get();
        // Not repeatable: a leader would append a proposal twice, and one of etcd could confirm a
        // stale read with a second read-index request. Raft itself repeats what matters.
        peer.links().client()
                .ask(new PeerRequest("POST", url, PATH, headers, body, TIMEOUT_MS))
                .whenCompleteAsync((answer, failure) -> {
                    posting--;
                    if (failure == null && answer.status() == NO_CONTENT) {
                        peer.counts().sentBytes().add(body.length);
                        peer.status().activate();
                        arrived.run();
                    } else {
                        failed(message, url, answer, failure);
                    }
                    postNext();
                }, peer.home());
    }

    private void failed(Message message, URI url, PeerAnswer answer, Throwable failure) {
        peer.urls().unreachable(url);
        peer.status().deactivate("pipeline", failure == null
                ? answer.status() + " " + answer.text()
                : Objects.toString(cause(failure).getMessage(), "no response in time"), failure);
        peer.lost(message);
        if (answer != null && answer.status() == FORBIDDEN) {
            peer.links().events().expelled();
        }
    }

    /// Returns the original failure without the exception that wraps it.
    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause() : failure;
    }
}
