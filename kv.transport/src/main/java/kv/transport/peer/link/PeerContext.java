package kv.transport.peer.link;

import io.netty.channel.EventLoop;
import kv.api.pb.raftpb.Message;
import kv.net.RefusalLog;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.client.PeerClient;

/// What all classes that communicate with one peer share.
///
/// @param self identifies this member
/// @param id the peer's id
/// @param urls the peer's URLs
/// @param status whether the peer is reachable
/// @param counts the peer's metrics
/// @param links what all peers share
/// @param home the event loop that owns the state of these classes
record PeerContext(
        PeerIdentity self,
        long id,
        UrlPicker urls,
        PeerStatus status,
        PeerCounts counts,
        Shared links,
        EventLoop home) {

    /// What the classes for all peers share.
    ///
    /// @param events receives messages and failures
    /// @param dialer opens connections
    /// @param client sends requests
    /// @param linkBytes size of the received messages of one stream that may wait to be processed
    /// @param refusals sums the refusals of requests, by this member and by peers
    record Shared(PeerEvents events, Dialer dialer, PeerClient client, long linkBytes,
            RefusalLog refusals) {

        /// The limit of a queue of messages to send. A leader sends no more than `linkBytes` ahead,
        /// so only forwarded proposals fill it.
        long queueBytes() {
            return 4 * linkBytes;
        }
    }

    /// Called when a message did not reach the peer. Counts it and reports the loss to raft.
    void lost(Message message) {
        counts.sendFailures().increment();
        links.events().unreachable(message.getTo());
    }
}
