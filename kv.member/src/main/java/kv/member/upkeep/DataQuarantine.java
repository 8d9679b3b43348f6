package kv.member.upkeep;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.Network;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.member.storage.snapshot.SnapshotGate;
import kv.store.engine.CompactionHashes;
import kv.store.file.FileAccess;
import kv.store.mvcc.MvccStore;

/// Keeps the [DataVerdict] on this member's data, and decides whether the member serves that data
/// and sends snapshots. The package documentation has the rules.
///
/// Any thread; the lock of the instance guards changes of the verdict. The loop writes these
/// changes to disk, on a thread that may block.
public final class DataQuarantine implements SnapshotGate, Loop {

    private static final Log LOG = Log.of(DataQuarantine.class);
    private static final String NEXT_STEP = "see Members differ in docs/recovery.md";
    private static final long REFUSAL_PAUSE_MS = 1_000;

    private final Dependencies dependencies;
    private final DataVerdictFile file;
    private final DataComparisons comparisons;
    private volatile DataVerdict verdict;
    /// The compaction hashes of the state that the verdict is about. Installing a snapshot creates
    /// another instance, which shows that the state was replaced.
    private volatile CompactionHashes judgedHashes;
    private volatile KnownDataVerdicts knownVerdicts = KnownDataVerdicts.NONE;
    /// The last mark of each other member that has sent one.
    private final Map<Long, DataMark> marksByMemberId = new ConcurrentHashMap<>();
    /// The number of comparisons that are being repeated because they have contradicted the data.
    private final AtomicInteger suspicionCount = new AtomicInteger();
    private final boolean contradictedAtStart;
    private long loggedDisputeRevision;
    /// The verdict that was last written to disk. Confined to the loop.
    private DataVerdict storedVerdict;

    /// What the quarantine needs from its member.
    ///
    /// @param leadsAsSoleVoter whether this member leads, has applied an entry of its term, and is
    ///     the only voter
    /// @param wakeup wakes the thread of the loop
    public record Dependencies(MvccStore store, PeerHashes peers, BooleanSupplier leadsAsSoleVoter,
            Clock clock, Wakeup wakeup) {
    }

    /// Reads the stored verdict.
    public DataQuarantine(Dependencies dependencies, FileAccess files, Path dataDirectory) {
        this.dependencies = dependencies;
        file = new DataVerdictFile(files, dataDirectory);
        verdict = file.read();
        comparisons = new DataComparisons(dependencies.peers(), this::isContradicted);
        storedVerdict = verdict;
        judgedHashes = localHashes();
        contradictedAtStart = isContradicted();
        if (contradictedAtStart) {
            logContradiction();
        }
    }

    /// Creates the comparison of the live keys, whose results change the verdict.
    public LiveKeyComparison newKeyComparison(long clusterId, Network network) {
        return new LiveKeyComparison(clusterId, dependencies.peers().selfId(),
                dependencies.store()::liveKeyChecksums, dependencies.peers()::membership, network,
                new KeyJudge());
    }

    Dependencies dependencies() {
        return dependencies;
    }

    /// Whether a majority of the voters agrees on data that differs from this member's.
    public boolean isContradicted() {
        return verdict.kind() == DataVerdict.Kind.CONTRADICTED;
    }

    /// Whether the member was contradicted before this process began.
    public boolean wasContradictedAtStart() {
        return contradictedAtStart;
    }

    /// Whether this member must not serve its data to clients.
    ///
    /// No comparison contradicts a majority of the voters. But the contradicted voters become one
    /// if enough others are removed. Only half of the voters then withhold their data: those with
    /// the lowest ids.
    public boolean withholdsData() {
        if (!isContradicted() || dependencies.leadsAsSoleVoter().getAsBoolean()) {
            return false;
        }
        long selfId = dependencies.peers().selfId();
        Membership members = dependencies.peers().membership();
        long earlierCount = marksByMemberId.entrySet().stream()
                .filter(other -> other.getValue() == DataMark.CONTRADICTED).map(Map.Entry::getKey)
                .filter(id -> members.isVoter(id) && Long.compareUnsigned(id, selfId) < 0).count();
        return !members.isVoter(selfId) || earlierCount < Math.max(1, members.voters().size() / 2);
    }

    /// The page [ChecksumPages#DIGESTS_PATH].
    public String digestsPage() {
        return ChecksumPages.digestsText(localHashes().digests(), mark());
    }

    private DataMark mark() {
        boolean suspected = suspicionCount.get() > 0; // first, since it ends after its verdict
        return switch (verdict.kind()) {
            case CLEAR -> suspected ? DataMark.SUSPECTED : DataMark.NONE;
            case CONTRADICTED -> DataMark.CONTRADICTED;
            case TRUSTED -> DataMark.TRUSTED;
        };
    }

    /// Whether an operator has declared this member's data correct.
    public boolean isTrusted() {
        return verdict.kind() == DataVerdict.Kind.TRUSTED;
    }

    /// Whether this member's data is neither contradicted nor declared correct.
    public boolean isClear() {
        return verdict.kind() == DataVerdict.Kind.CLEAR;
    }

    /// Updates the verdict after a majority of the voters, which run etcd, has sent the same hash.
    /// That needs no second comparison, because such a majority never withholds its data.
    ///
    /// @param compared the compaction hashes of the state that was compared
    /// @param agrees whether this member has that hash too
    public void onMajorityOfEtcd(CompactionHashes compared, long revision, boolean agrees) {
        updateVerdict(compared,
                last -> last.afterComparison(new VoterChecksums.Majority(revision, agrees)));
        rememberLocalVerdict();
    }

    /// Which members the comparisons since this member's start have shown contradicted or trusted.
    KnownDataVerdicts knownVerdicts() {
        return knownVerdicts;
    }

    /// The latest comparison result for each member's data.
    public DataComparisons comparisons() {
        return comparisons;
    }

    /// Records that an operator has declared this member's data correct. Blocks until that verdict
    /// is stored.
    ///
    /// @throws KvException if the verdict cannot be stored
    public void trust() {
        synchronized (this) {
            resetIfStateReplaced();
            verdict = new DataVerdict(DataVerdict.Kind.TRUSTED,
                    Math.max(verdict.revision(), dependencies.store().view().compactRevision()));
            rememberLocalVerdict();
        }
        LOG.warn("an operator trusts this member's data, so it serves that data and may lead"
                + " whatever the others have");
        if (!file.write(() -> verdict)) {
            throw new KvException(StatusCode.INTERNAL, "kvd: the data is trusted only until a"
                    + " restart, because that could not be stored; see the member's log");
        }
    }

    @Override
    public Optional<String> refusal() {
        return isContradicted()
                ? Optional.of("kvd: this member sends no snapshot, because a majority"
                        + " of the members has other data; use another member, and " + NEXT_STEP)
                : Optional.empty();
    }

    @Override
    public CompletableFuture<Boolean> admits(long memberId) {
        var admitted = new CompletableFuture<Boolean>();
        compare().thenApply(found -> found.filter(all -> isDisputed(all, memberId)).isPresent())
                .whenComplete((disputed, failure) -> {
                    if (isContradicted() || failure == null && disputed) {
                        dependencies.clock()
                                .after(REFUSAL_PAUSE_MS, () -> admitted.complete(false));
                    } else {
                        admitted.complete(true);
                    }
                });
        return admitted;
    }

    private synchronized boolean isDisputed(VoterChecksums witnesses, long receiver) {
        OptionalLong at =
                witnesses.disputedRevision(dependencies.peers().name(receiver).orElse(""));
        if (verdict.kind() != DataVerdict.Kind.CLEAR || at.orElse(0) <= verdict.revision()) {
            return false;
        }
        if (at.getAsLong() != loggedDisputeRevision) {
            loggedDisputeRevision = at.getAsLong();
            LOG.error("this member sends no snapshot to others, because the voters have different"
                    + " data and no majority agrees", "remote-peer-id", Long.toHexString(receiver),
                    "revision", loggedDisputeRevision, "next-step", NEXT_STEP);
        }
        return true;
    }

    /// Compares this member with the voters, and updates the verdict.
    ///
    /// @return the voters' hashes and digests; empty at once if this member has nothing to compare
    CompletableFuture<Optional<VoterChecksums>> compare() {
        return localHashes().isEmpty() ? CompletableFuture.completedFuture(Optional.empty())
                : compare(dependencies.peers()::askVoters);
    }

    private CompletableFuture<Optional<VoterChecksums>> compare(
            Function<CompactionHashes,
                    CompletableFuture<List<DigestMonitor.MemberChecksums>>> ask) {
        CompactionHashes own = localHashes();
        long appliedIndex = dependencies.store().view().appliedIndex();
        Optional<String> self = dependencies.peers().ownName();
        if (self.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return judge(own,
                () -> ask.apply(own).thenApply(all -> new VoterChecksums(self.get(), all)),
                (witnesses, last) -> witnesses.majority().map(last::afterComparison).orElse(last))
                .thenApply(witnesses -> {
                    rememberVerdicts(witnesses, appliedIndex);
                    comparisons.onCompared(witnesses.all());
                    return Optional.of(witnesses);
                });
    }

    /// Runs a comparison, and updates the verdict. Before a contradiction begins, the member shows
    /// the others that it is suspected, and compares again. So of two members that are judged at
    /// the same time, at least one sees that the other is no witness.
    ///
    /// @param compared the compaction hashes of the state that is compared
    /// @param next derives the next verdict from the comparison's result and the last verdict
    private <T> CompletableFuture<T> judge(CompactionHashes compared,
            Supplier<CompletableFuture<T>> comparison,
            BiFunction<T, DataVerdict, DataVerdict> next) {
        return comparison.get().thenCompose(first -> {
            if (updateUnlessContradictionBegins(compared, last -> next.apply(first, last))) {
                return CompletableFuture.completedFuture(first);
            }
            suspicionCount.incrementAndGet();
            return comparison.get().thenApply(second -> {
                updateVerdict(compared, last -> next.apply(second, last));
                return second;
            }).whenComplete((second, failure) -> suspicionCount.decrementAndGet());
        });
    }

    private synchronized boolean updateUnlessContradictionBegins(
            CompactionHashes compared, UnaryOperator<DataVerdict> change) {
        resetIfStateReplaced();
        if (isClear() && change.apply(verdict).kind() == DataVerdict.Kind.CONTRADICTED) {
            return false;
        }
        updateVerdict(compared, change);
        return true;
    }

    /// Like [#compare()], but asks the learners too, and asks even if this member has nothing to
    /// compare, because the others may know of a verdict.
    CompletableFuture<Optional<VoterChecksums>> compareWithAll() {
        return compare(dependencies.peers()::askHeld);
    }

    private synchronized void rememberVerdicts(VoterChecksums witnesses, long appliedIndex) {
        List<DigestMonitor.MemberChecksums> withOwnVerdict = witnesses.all().stream()
                .map(held -> !held.member().equals(witnesses.judgedMember()) ? held
                        : new DigestMonitor.MemberChecksums(held.member(), held.hashes(),
                                held.digests(), held.voter(), isContradicted(), isTrusted()))
                .toList();
        knownVerdicts = knownVerdicts.afterComparison(withOwnVerdict, appliedIndex,
                dependencies.peers()::id);
    }

    private void rememberLocalVerdict() {
        dependencies.peers().ownName().ifPresent(self -> rememberVerdicts(
                new VoterChecksums(self, List.of(new DigestMonitor.MemberChecksums(
                        self, List.of(), List.of(), true, false, false))),
                dependencies.store().view().appliedIndex()));
    }

    private synchronized void updateVerdict(
            CompactionHashes compared, UnaryOperator<DataVerdict> change) {
        resetIfStateReplaced();
        DataVerdict next = change.apply(verdict);
        if (compared != judgedHashes || next.equals(verdict)) {
            return;
        }
        if (next.kind() == DataVerdict.Kind.CLEAR) {
            clearVerdict(next, "it agrees with a majority");
        } else {
            verdict = next;
            logContradiction();
        }
        dependencies.wakeup().wake();
    }

    private void logContradiction() {
        LOG.error("a majority of the members contradicts this member's data; it serves no data,"
                + " and gives up the leadership", "revision", verdict.revision(),
                "next-step", NEXT_STEP);
    }

    private synchronized void resetIfStateReplaced() {
        CompactionHashes now = localHashes();
        if (now != judgedHashes) {
            judgedHashes = now;
            if (isContradicted()) {
                rememberLocalVerdict(); // the verdict may predate the start, and be known only here
            }
            clearVerdict(DataVerdict.NONE, "a snapshot has replaced it");
        }
    }

    private synchronized void clearVerdict(DataVerdict next, String reason) {
        if (verdict.kind() != DataVerdict.Kind.CLEAR) {
            LOG.warn("the verdict on this member's data has ended", "reason", reason);
        }
        verdict = next;
    }

    private CompactionHashes localHashes() {
        return dependencies.store().committer().hashes();
    }

    @Override
    public int doWork(long nowNs) {
        if (localHashes() != judgedHashes) {
            resetIfStateReplaced();
        }
        if (verdict.kind() != DataVerdict.Kind.CLEAR
                && dependencies.leadsAsSoleVoter().getAsBoolean()) {
            clearVerdict(DataVerdict.NONE, "this member is the only voter");
        }
        storeVerdict();
        return 0;
    }

    @Override
    public void onClose() {
        storeVerdict();
    }

    /// Writes the verdict to disk if it has changed. A failed write is not repeated until the next
    /// compaction changes the verdict.
    private void storeVerdict() {
        DataVerdict now = verdict;
        if (now != storedVerdict) {
            storedVerdict = now;
            file.write(() -> verdict);
        }
    }

    private final class KeyJudge implements LiveKeyComparison.Judge {

        @Override
        public DataMark mark() {
            return DataQuarantine.this.mark();
        }

        /// A new mark begins a comparison, from which the backup and the events learn of it.
        @Override
        public void onMark(long memberId, DataMark mark) {
            marksByMemberId.keySet().removeIf(id -> dependencies.peers().name(id).isEmpty());
            DataMark last = marksByMemberId.put(memberId, mark);
            if (mark != Objects.requireNonNullElse(last, DataMark.NONE)) {
                compareWithAll();
            }
        }

        @Override
        public void judgeKeys(Supplier<CompletableFuture<OptionalLong>> round) {
            judge(localHashes(), round, (revision, last) -> revision.isPresent()
                    ? last.afterDifferentKeys(revision.getAsLong()) : last);
        }
    }
}
