package kv.member.upkeep;

import java.util.List;
import java.util.OptionalLong;
import kv.member.log.Log;
import kv.store.engine.KvHash;

/// Compares the hashes of all members at one revision. Used by the leader. Stateless.
final class PeriodicCheck {

    private static final Log LOG = Log.of(PeriodicCheck.class);

    private PeriodicCheck() {
    }

    /// Finds the first member with inconsistent data; empty if there is none.
    ///
    /// @param before hash of the leader, at the revision that was requested from the other members
    /// @param after hash of the leader, computed after the other members had responded and the
    ///     leader had confirmed that it still leads
    static OptionalLong firstInconsistent(
            long leader, MemberHash before, MemberHash after, List<PeerHash> peers) {
        OptionalLong found = before.comparable() && changed(before.hash(), after.hash())
                ? OptionalLong.of(leader) : OptionalLong.empty();
        int checked = 0;
        for (PeerHash peer : peers) {
            if (peer.held().isPresent()) {
                checked++;
                boolean wrong = ahead(peer, after)
                        | (before.comparable() && differs(peer, before.hash(), after.hash()));
                if (wrong && found.isEmpty()) {
                    found = OptionalLong.of(peer.id());
                }
            }
        }
        LOG.info("finished peer corruption check", "number-of-peers-checked", checked);
        return found;
    }

    /// Whether the leader's own hash has changed although its revision has not.
    private static boolean changed(KvHash before, KvHash after) {
        boolean wrong = before.hash() != after.hash() && before.revision() == after.revision()
                && before.compactRevision() == after.compactRevision();
        if (wrong) {
            LOG.warn("found hash mismatch",
                    "revision-1", before.revision(),
                    "compact-revision-1", before.compactRevision(),
                    "hash-1", Integer.toUnsignedLong(before.hash()),
                    "revision-2", after.revision(),
                    "compact-revision-2", after.compactRevision(),
                    "hash-2", Integer.toUnsignedLong(after.hash()));
        }
        return wrong;
    }

    /// Whether a member has a newer revision than the leader. That is impossible, because the
    /// leader's revision was read later.
    private static boolean ahead(PeerHash peer, MemberHash leader) {
        MemberHash held = peer.held().orElseThrow();
        boolean newer = held.revision() > leader.revision();
        if (newer) {
            LOG.warn("revision from follower must be less than or equal to leader's",
                    "leader-revision", leader.revision(),
                    "follower-revision", held.revision(), "follower-peer-id", peer.name());
        }
        boolean compacted = held.hash().compactRevision() > leader.hash().compactRevision();
        if (compacted) {
            LOG.warn("compact revision from follower must be less than or equal to leader's",
                    "leader-compact-revision", leader.hash().compactRevision(),
                    "follower-compact-revision", held.hash().compactRevision(),
                    "follower-peer-id", peer.name());
        }
        return newer || compacted;
    }

    private static boolean differs(PeerHash peer, KvHash before, KvHash after) {
        KvHash held = peer.held().orElseThrow().hash();
        boolean wrong = held.compactRevision() == before.compactRevision()
                && held.hash() != before.hash();
        if (wrong) {
            LOG.warn("same compact revision then hashes must match",
                    "leader-compact-revision", after.compactRevision(),
                    "leader-hash", Integer.toUnsignedLong(before.hash()),
                    "follower-compact-revision", held.compactRevision(),
                    "follower-hash", Integer.toUnsignedLong(held.hash()),
                    "follower-peer-id", peer.name());
        }
        return wrong;
    }
}
