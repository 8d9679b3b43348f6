package kv.member.upkeep;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.store.engine.CompactionDigest;
import kv.store.engine.KvHash;

/// While this member leads, compares the digests that the members hold from their compactions, and
/// warns of a difference. It needs no flag, so it raises no alarm and makes nobody read data. The
/// loop runs on one thread; the responses arrive on others.
///
/// If members also hold etcd's hash of a compaction, the hash decides: it was computed from the
/// rows themselves, and earlier releases of kvd have no digests.
public final class DigestMonitor {

    private static final Log LOG = Log.of(DigestMonitor.class);

    private final BooleanSupplier active;
    private final Supplier<CompletableFuture<List<MemberChecksums>>> fetchChecksums;
    private volatile ComparisonResult result = ComparisonResult.NONE;

    /// The compaction hashes and digests that one member holds; the lists are empty if they are
    /// unknown.
    ///
    /// @param contradicted whether the member reports that a majority contradicts it; [PeerHashes]
    ///     leaves this and `trusted` false for the local member
    /// @param trusted whether the member reports that an operator trusts its data
    public record MemberChecksums(String member, List<KvHash> hashes,
            List<CompactionDigest> digests, boolean voter, boolean contradicted, boolean trusted) {
    }

    /// Identifies one hash or digest of one compaction, which has the same value at all healthy
    /// members.
    ///
    /// @param revision the revision of the compaction
    /// @param previousRevision the previous compact revision, on which a hash depends; 0 for a
    ///     digest
    record ChecksumKey(long revision, boolean isDigest, long previousRevision) {

        static final Comparator<ChecksumKey> NEWEST_FIRST =
                Comparator.comparingLong(ChecksumKey::revision).reversed()
                        .thenComparing(ChecksumKey::isDigest)
                        .thenComparingLong(ChecksumKey::previousRevision);
    }

    /// The result of comparing the members' hashes and digests.
    ///
    /// @param revision the newest compact revision at which a member differs or, if none does, at
    ///     which two members were compared
    /// @param differingMembers the names of the members that differ from most others
    /// @param hasMajority false if no majority agrees; all compared members are then listed as
    ///     differing
    public record ComparisonResult(long revision, List<String> differingMembers,
            boolean hasMajority) {

        static final ComparisonResult NONE = new ComparisonResult(0, List.of(), true);
    }

    /// @param active whether this member leads and holds a digest or a hash
    /// @param fetchChecksums fetches the hashes and digests of all members, including this one
    public DigestMonitor(BooleanSupplier active,
            Supplier<CompletableFuture<List<MemberChecksums>>> fetchChecksums) {
        this.active = active;
        this.fetchChecksums = fetchChecksums;
    }

    /// The result of the latest comparison. Any thread.
    public ComparisonResult result() {
        return result;
    }

    /// Creates the loop that compares the members' digests at an interval.
    public Loop loop(long intervalNs) {
        return new PeriodicLoop(0, intervalNs, unused -> check());
    }

    private Future<?> check() {
        if (!active.getAsBoolean()) {
            result = ComparisonResult.NONE;
            return PeriodicLoop.DONE;
        }
        return fetchChecksums.get().thenApply(DigestMonitor::compare).thenAccept(this::report);
    }

    private void report(ComparisonResult found) {
        if (!found.differingMembers().isEmpty() && !found.equals(result)) {
            LOG.warn(found.hasMajority() ? "the data of a member differs from that of the others"
                            : "the data of the members differs, and no majority agrees",
                    "members", String.join(",", found.differingMembers()),
                    "revision", found.revision(),
                    "next-step", "see Corruption checks in docs/maintenance.md");
        }
        result = found;
    }

    /// Finds the members whose data differs. Each is judged by the newest compaction that it has in
    /// common with another member. So a lagging member is still compared, and damage that has been
    /// compacted away no longer counts. Unlike in [CompactionCheck], the majority is that of the
    /// members that hold this hash, because a member holds none after a start, or if it runs etcd.
    /// But learners never outvote a majority of the voters, see [VoterChecksums].
    public static ComparisonResult compare(List<MemberChecksums> all) {
        SortedSet<String> different = new TreeSet<>();
        SortedSet<String> judged = new TreeSet<>();
        long compared = 0;
        long differing = 0;
        boolean majority = true;
        for (var subject : holdersByValue(all).entrySet()) {
            ChecksumKey at = subject.getKey();
            Collection<List<String>> groups = subject.getValue().values();
            List<String> holders = groups.stream().flatMap(List::stream).toList();
            List<String> most = groups.stream().filter(same -> isQuorum(same, all)).findAny()
                    .or(() -> groups.stream().filter(same -> 2 * same.size() > holders.size())
                            .findAny())
                    .orElse(List.of());
            for (String member : holders) {
                if (holders.size() > 1 && judged.add(member) && !most.contains(member)) {
                    different.add(member);
                    differing = Math.max(differing, at.revision());
                    majority &= !most.isEmpty();
                }
            }
            compared = holders.size() > 1 ? Math.max(compared, at.revision()) : compared;
        }
        return new ComparisonResult(different.isEmpty() ? compared : differing,
                List.copyOf(different), majority);
    }

    static boolean isQuorum(List<String> members, List<MemberChecksums> all) {
        return all.stream().filter(held -> held.voter() && members.contains(held.member())).count()
                >= VoterChecksums.quorum(all);
    }

    static Map<ChecksumKey, Map<Record, List<String>>> holdersByValue(List<MemberChecksums> all) {
        Map<ChecksumKey, Map<Record, List<String>>> subjects =
                new TreeMap<>(ChecksumKey.NEWEST_FIRST);
        for (MemberChecksums held : all) {
            BiConsumer<ChecksumKey, Record> add = (subject, value) -> subjects
                    .computeIfAbsent(subject, absent -> new HashMap<>())
                    .computeIfAbsent(value, absent -> new ArrayList<>()).add(held.member());
            held.hashes().forEach(hash -> add.accept(
                    new ChecksumKey(hash.revision(), false, hash.compactRevision()), hash));
            held.digests().forEach(digest ->
                    add.accept(new ChecksumKey(digest.compactRevision(), true, 0), digest));
        }
        return subjects;
    }
}
