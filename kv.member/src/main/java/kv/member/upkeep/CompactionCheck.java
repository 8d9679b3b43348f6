package kv.member.upkeep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.member.log.Log;
import kv.store.engine.KvHash;

/// Compares the hashes that all members computed at one compaction. Used by the leader. As in etcd,
/// the majority is that of all members, including those that were not compared. Stateless.
final class CompactionCheck {

    private static final Log LOG = Log.of(CompactionCheck.class);

    private CompactionCheck() {
    }

    /// The result of a comparison.
    sealed interface Finding {
    }

    /// All members have the same hash.
    record Same() implements Finding {
    }

    /// No difference was found, but the hashes of some members could not be compared.
    record Open() implements Finding {
    }

    /// At least one member has a different hash.
    ///
    /// @param members ids of the members that differ from the majority; only the id 0 if there is
    ///     no majority
    record Different(List<Long> members) implements Finding {
    }

    static Finding compare(long leader, KvHash own, List<PeerHash> peers) {
        Map<Integer, List<Long>> members = new LinkedHashMap<>();
        members.computeIfAbsent(own.hash(), absent -> new ArrayList<>()).add(leader);
        int checked = 0;
        for (PeerHash peer : peers) {
            String reason = skipped(own, peer);
            if (reason.isEmpty()) {
                checked++;
                members.computeIfAbsent(peer.held().orElseThrow().hash().hash(),
                        absent -> new ArrayList<>()).add(peer.id());
            } else {
                LOG.warn("Skipped peer's hash", "number-of-peers", peers.size(),
                        "leader-id", Long.toHexString(leader), "peer-id", peer.name(),
                        "reason", reason);
            }
        }
        return members.size() == 1 ? same(own, checked, peers.size())
                : different(leader, own, members, peers.size() + 1);
    }

    private static String skipped(KvHash own, PeerHash peer) {
        if (peer.held().isEmpty()) {
            return "no response";
        }
        long compacted = peer.held().get().hash().compactRevision();
        return compacted == own.compactRevision() ? ""
                : "the peer's CompactRevision " + compacted
                        + " doesn't match leader's CompactRevision " + own.compactRevision();
    }

    private static Finding same(KvHash own, int checked, int peers) {
        if (checked == peers) {
            LOG.info("successfully checked hash on whole cluster",
                    "number-of-peers-checked", checked,
                    "revision", own.revision(), "compactRevision", own.compactRevision());
            return new Same();
        }
        LOG.warn("skipped revision in compaction hash check; was not able to check all peers",
                "number-of-peers-checked", checked, "number-of-peers", peers,
                "revision", own.revision(), "compactRevision", own.compactRevision());
        return new Open();
    }

    private static Finding different(
            long leader, KvHash own, Map<Integer, List<Long>> members, int all) {
        boolean quorum = members.values().removeIf(same -> same.size() >= all / 2 + 1);
        Object[] known = {
            "leader-id", Long.toHexString(leader), "leader-revision", own.revision(),
            "leader-compact-revision", own.compactRevision(),
            "leader-hash", Integer.toUnsignedLong(own.hash())
        };
        if (!quorum) {
            LOG.error("Detected compaction hash mismatch but cannot identify the corrupted"
                    + " members, so intentionally set the memberID as 0", known);
            return new Different(List.of(0L));
        }
        List<Long> outside = members.values().stream().flatMap(List::stream).toList();
        List<Object> fields = new ArrayList<>(List.of("peer-ids",
                outside.stream().map(Long::toHexString).toList(), "quorum-exist", true));
        fields.addAll(List.of(known));
        LOG.error("Detected compaction hash mismatch", fields.toArray());
        return new Different(outside);
    }
}
