package kv.transport.peer.link;

import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import kv.net.RefusalLog;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.codec.StreamKind;

/// Writes the log records about one peer stream that start scripts wait for, such as the script of
/// Bitnami's image. Their messages and fields must stay the same as etcd's.
///
/// @param side `reader` or `writer`
record StreamLog(PeerIdentity self, long peer, StreamKind kind, String side, RefusalLog refusals) {

    private static final System.Logger LOG = System.getLogger(StreamLog.class.getName());

    void logEstablished() {
        LOG.log(Level.INFO, "established TCP streaming connection with remote peer {0}", fields());
    }

    void logLost(String reason) {
        warn("lost TCP streaming connection with remote peer", "error", reason);
    }

    /// Logs that the peer belongs to another cluster.
    void logClusterIdMismatch() {
        logRefusal("request sent was ignored by remote peer due to cluster ID mismatch",
                "error", RequestCheck.OTHER_CLUSTER);
    }

    /// Logs that the peer expects a member with another id at this member's address.
    void logMemberIdMismatch(String expected) {
        logRefusal("ignored streaming request; ID mismatch", "remote-peer-id-header", expected);
    }

    private void logRefusal(String message, String name, String value) {
        if (refusals.isNew(message + ": peer " + Long.toHexString(peer))) {
            warn(message, name, value);
        }
    }

    private void warn(String message, String name, String value) {
        SequencedMap<String, String> fields = fields();
        fields.put(name, value);
        LOG.log(Level.WARNING, message + " {0}", fields);
    }

    private SequencedMap<String, String> fields() {
        var fields = new LinkedHashMap<String, String>();
        fields.put("stream-" + side + "-type", kind.label());
        fields.put("local-member-id", Long.toHexString(self.memberId()));
        fields.put("remote-peer-id", Long.toHexString(peer));
        return fields;
    }
}
