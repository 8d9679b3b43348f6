package kv.member.upkeep;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.store.engine.KvHash;

/// Compares the data of a starting member with that of the others, before it serves clients.
/// Stateless.
public final class InitialCheck {

    private static final Log LOG = Log.of(InitialCheck.class);

    private InitialCheck() {
    }

    /// Compares hashes. Members are skipped if they do not respond, do not have the revision
    /// (because it was compacted, or because they are behind), or were compacted at another
    /// revision. All are skipped unless the own hash is [MemberHash#comparable].
    ///
    /// @throws RefusedStart when another member has a different hash
    public static void compare(long selfId, MemberHash own, List<PeerHash> peers) {
        int mismatches = 0;
        for (PeerHash peer : peers) {
            mismatches += differs(selfId, own, peer) ? 1 : 0;
        }
        if (mismatches > 0) {
            throw RefusedStart.because("initial corruption check failed",
                    Long.toHexString(selfId) + " found data inconsistency with peers")
                    .advise("find out which members agree (etcdctl endpoint hashkv --cluster);"
                            + " remove the one that differs, and add it again without its data");
        }
        LOG.info("initial corruption checking passed; no corruption",
                "local-member-id", Long.toHexString(selfId));
    }

    private static boolean differs(long selfId, MemberHash own, PeerHash peer) {
        Object[] known = known(selfId, own, peer);
        if (peer.held().isEmpty()) {
            silent(peer.refusal(), known);
            return false;
        }
        MemberHash held = peer.held().get();
        if (!own.comparable() || held.hash().hash() == own.hash().hash()) {
            return false;
        }
        boolean comparable = held.hash().compactRevision() == own.hash().compactRevision();
        LOG.warn(comparable ? "found different hash values from remote peer"
                : "found different compact revision values from remote peer",
                with(known, "remote-peer-revision", held.revision(),
                        "remote-peer-compact-revision", held.hash().compactRevision(),
                        "remote-peer-hash", Integer.toUnsignedLong(held.hash().hash())));
        return comparable;
    }

    private static void silent(String refusal, Object[] known) {
        if (refusal.contains("future revision")) {
            LOG.warn("cannot fetch hash from slow remote peer", with(known, "error", refusal));
        } else if (refusal.contains("has been compacted")) {
            LOG.warn("cannot fetch hash from remote peer; local member is behind",
                    with(known, "error", refusal));
        } else if (refusal.contains("cluster ID mismatch")) {
            LOG.warn("cluster ID mismatch", with(known, "error", refusal));
        }
    }

    private static Object[] known(long selfId, MemberHash own, PeerHash peer) {
        KvHash hash = own.hash();
        return new Object[] {
            "local-member-id", Long.toHexString(selfId),
            "local-member-revision", hash.revision(),
            "local-member-compact-revision", hash.compactRevision(),
            "local-member-hash", Integer.toUnsignedLong(hash.hash()),
            "remote-peer-id", peer.name(),
            "remote-peer-endpoints", peer.urls()
        };
    }

    private static Object[] with(Object[] known, Object... more) {
        List<Object> fields = new ArrayList<>(Arrays.asList(known));
        fields.addAll(Arrays.asList(more));
        return fields.toArray();
    }
}
