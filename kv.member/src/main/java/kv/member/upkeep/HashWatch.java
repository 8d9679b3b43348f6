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
import kv.member.loop.Periodic;
import kv.store.engine.Digest;
import kv.store.engine.KvHash;

/// While this member leads, compares the digests that the members hold from their compactions, and
/// warns of a difference. It needs no flag, so it raises no alarm and makes nobody read data. The
/// loop runs on one thread; the responses arrive on others.
///
/// If members also hold etcd's hash of a compaction, the hash decides: it was computed from the
/// rows themselves, and earlier releases of kvd have no digests.
public final class HashWatch {

    private static final Log LOG = Log.of(HashWatch.class);

    private final BooleanSupplier active;
    private final Supplier<CompletableFuture<List<Held>>> members;
    private volatile Result result = Result.NONE;

    /// The compaction hashes and digests that one member holds; the lists are empty if they are
    /// unknown.
    ///
    /// @param contradicted whether it is a remote member and reports that a majority contradicts it
    /// @param trusted whether it is a remote member and reports that an operator trusts its data
    public record Held(String member, List<KvHash> hashes, List<Digest> digests, boolean voter,
            boolean contradicted, boolean trusted) {
    }

    /// Identifies one hash or digest of one compaction, which has the same value at all healthy
    /// members.
    ///
    /// @param revision the revision of the compaction
    /// @param previous the previous compact revision, on which a hash depends; 0 for a digest
    record Subject(long revision, boolean digest, long previous) {

        static final Comparator<Subject> NEWEST_FIRST = Comparator.comparingLong(Subject::revision)
                .reversed().thenComparing(Subject::digest).thenComparingLong(Subject::previous);
    }

    /// The result of comparing the members' hashes and digests.
    ///
    /// @param revision the newest compact revision at which a member differs or, if none does, at
    ///     which two members were compared
    /// @param different the names of the members that differ from most others
    /// @param majority false if no majority agrees; all compared members are then listed as
    ///     differing
    public record Result(long revision, List<String> different, boolean majority) {

        static final Result NONE = new Result(0, List.of(), true);
    }

    /// @param active whether this member leads and holds a digest or a hash
    /// @param members fetches the hashes and digests of all members, including this one
    public HashWatch(BooleanSupplier active, Supplier<CompletableFuture<List<Held>>> members) {
        this.active = active;
        this.members = members;
    }

    /// The result of the latest comparison. Any thread.
    public Result result() {
        return result;
    }

    /// Creates the loop that compares the members' digests at an interval.
    public Loop loop(long intervalNs) {
        return new Periodic(0, intervalNs, _ -> check());
    }

    private Future<?> check() {
        if (!active.getAsBoolean()) {
            result = Result.NONE;
            return Periodic.DONE;
        }
        return members.get().thenApply(HashWatch::compare).thenAccept(this::report);
    }

    private void report(Result found) {
        if (!found.different().isEmpty() && !found.equals(result)) {
            LOG.warn(found.majority() ? "the data of a member differs from that of the others"
                            : "the data of the members differs, and no majority agrees",
                    "members", String.join(",", found.different()), "revision", found.revision(),
                    "next-step", "see Corruption checks in docs/maintenance.md");
        }
        result = found;
    }

    /// Finds the members whose data differs. Each is judged by the newest compaction that it has in
    /// common with another member. So a lagging member is still compared, and damage that has been
    /// compacted away no longer counts. Unlike in [CompactionCheck], the majority is that of the
    /// members that hold this hash, because a member holds none after a start, or if it runs etcd.
    /// But learners never outvote a majority of the voters, see [Witnesses].
    public static Result compare(List<Held> all) {
        SortedSet<String> different = new TreeSet<>();
        SortedSet<String> judged = new TreeSet<>();
        long compared = 0;
        long differing = 0;
        boolean majority = true;
        for (var subject : holdersByValue(all).entrySet()) {
            Subject at = subject.getKey();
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
        return new Result(different.isEmpty() ? compared : differing, List.copyOf(different),
                majority);
    }

    static boolean isQuorum(List<String> members, List<Held> all) {
        return all.stream().filter(held -> held.voter() && members.contains(held.member())).count()
                >= Witnesses.quorum(all);
    }

    static Map<Subject, Map<Record, List<String>>> holdersByValue(List<Held> all) {
        Map<Subject, Map<Record, List<String>>> subjects = new TreeMap<>(Subject.NEWEST_FIRST);
        for (Held held : all) {
            BiConsumer<Subject, Record> add = (subject, value) -> subjects
                    .computeIfAbsent(subject, _ -> new HashMap<>())
                    .computeIfAbsent(value, _ -> new ArrayList<>()).add(held.member());
            held.hashes().forEach(hash ->
                    add.accept(new Subject(hash.revision(), false, hash.compactRevision()), hash));
            held.digests().forEach(digest ->
                    add.accept(new Subject(digest.compactRevision(), true, 0), digest));
        }
        return subjects;
    }
}
