package kv.member.upkeep;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.member.storage.snapshot.SnapshotGate;
import kv.store.engine.CompactionHashes;
import kv.store.file.FileAccess;
import kv.store.mvcc.MvccStore;

/// Keeps the [Verdict] on this member's data, and refuses to send snapshots while a majority
/// contradicts that data. The package documentation has the rules.
///
/// Any thread; the lock of the instance guards changes of the verdict. The loop writes these
/// changes to disk, on a thread that may block.
public final class Quarantine implements SnapshotGate, Loop {

    private static final Log LOG = Log.of(Quarantine.class);
    private static final String NEXT_STEP = "see Members differ in docs/recovery.md";
    private static final long REFUSAL_PAUSE_MS = 1_000;

    private final Parts parts;
    private final VerdictFile file;
    private final DataFindings findings;
    private volatile Verdict verdict;
    /// The compaction hashes of the state that the verdict is about. Installing a snapshot creates
    /// another instance, which shows that the state was replaced.
    private volatile CompactionHashes judged;
    private volatile KnownVerdicts known = KnownVerdicts.NONE;
    private long loggedDispute;
    /// The verdict that was last written to disk. Confined to the loop.
    private Verdict stored;

    /// What the quarantine needs from its member.
    ///
    /// @param alone whether this member leads, has applied an entry of its term, and is the only
    ///     voter
    /// @param thread wakes the thread of the loop
    public record Parts(MvccStore store, PeerHashes peers, BooleanSupplier alone, Clock clock,
            Wakeup thread) {
    }

    /// Reads the stored verdict.
    public Quarantine(Parts parts, FileAccess files, Path dataDirectory) {
        this.parts = parts;
        file = new VerdictFile(files, dataDirectory);
        verdict = file.read();
        findings = new DataFindings(parts.peers(), this::contradicted);
        stored = verdict;
        judged = held();
        if (contradicted()) {
            logContradiction();
        }
    }

    Parts parts() {
        return parts;
    }

    /// Whether a majority of the voters agrees on data that differs from this member's.
    public boolean contradicted() {
        return verdict.kind() == Verdict.Kind.CONTRADICTED;
    }

    /// Whether an operator has declared this member's data correct.
    public boolean trusted() {
        return verdict.kind() == Verdict.Kind.TRUSTED;
    }

    /// Which members the comparisons since this member's start have shown contradicted or trusted.
    KnownVerdicts known() {
        return known;
    }

    /// The latest comparison result for each member's data.
    public DataFindings findings() {
        return findings;
    }

    /// Records that an operator has declared this member's data correct. Blocks until that verdict
    /// is stored.
    ///
    /// @throws KvException if the verdict cannot be stored
    public void trust() {
        synchronized (this) {
            followState();
            verdict = new Verdict(Verdict.Kind.TRUSTED,
                    Math.max(verdict.revision(), parts.store().view().compactRevision()));
            rememberOwnVerdict();
        }
        LOG.warn("an operator trusts this member's data, so it may lead and send snapshots"
                + " whatever the others have");
        if (!file.write(() -> verdict)) {
            throw new KvException(StatusCode.INTERNAL, "kvd: the data is trusted only until a"
                    + " restart, because that could not be stored; see the member's log");
        }
    }

    @Override
    public Optional<String> refusal() {
        return contradicted() ? Optional.of("kvd: this member sends no snapshot, because a majority"
                + " of the members has other data; use another member, and " + NEXT_STEP)
                : Optional.empty();
    }

    @Override
    public CompletableFuture<Boolean> admits(long memberId) {
        var admitted = new CompletableFuture<Boolean>();
        compare().thenApply(found -> found.filter(all -> disputed(all, memberId)).isPresent())
                .whenComplete((disputed, failure) -> {
                    if (contradicted() || failure == null && disputed) {
                        parts.clock().after(REFUSAL_PAUSE_MS, () -> admitted.complete(false));
                    } else {
                        admitted.complete(true);
                    }
                });
        return admitted;
    }

    private synchronized boolean disputed(Witnesses witnesses, long receiver) {
        OptionalLong at = witnesses.dispute(parts.peers().name(receiver).orElse(""));
        if (verdict.kind() != Verdict.Kind.CLEAR || at.orElse(0) <= verdict.revision()) {
            return false;
        }
        if (at.getAsLong() != loggedDispute) {
            loggedDispute = at.getAsLong();
            LOG.error("this member sends no snapshot to others, because the voters have different"
                    + " data and no majority agrees", "remote-peer-id", Long.toHexString(receiver),
                    "revision", loggedDispute, "next-step", NEXT_STEP);
        }
        return true;
    }

    /// Compares this member with the voters, and updates the verdict.
    ///
    /// @return the voters' hashes and digests; empty at once if this member has nothing to compare
    CompletableFuture<Optional<Witnesses>> compare() {
        return held().isEmpty() ? CompletableFuture.completedFuture(Optional.empty())
                : compare(parts.peers()::askVoters);
    }

    private CompletableFuture<Optional<Witnesses>> compare(
            Function<CompactionHashes, CompletableFuture<List<HashWatch.Held>>> ask) {
        CompactionHashes own = held();
        long appliedIndex = parts.store().view().appliedIndex();
        Optional<String> self = parts.peers().ownName();
        if (self.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return ask.apply(own).thenApply(all -> {
            var witnesses = new Witnesses(self.get(), all);
            witnesses.majority().ifPresent(majority -> judge(own, majority));
            remember(witnesses, appliedIndex);
            findings.onCompared(all);
            return Optional.of(witnesses);
        });
    }

    /// Like [#compare()], but asks the learners too, and asks even if this member has nothing to
    /// compare, because the others may know of a verdict.
    CompletableFuture<Optional<Witnesses>> compareWithAll() {
        return compare(parts.peers()::askHeld);
    }

    private synchronized void remember(Witnesses witnesses, long appliedIndex) {
        List<HashWatch.Held> withOwnVerdict = witnesses.all().stream()
                .map(held -> !held.member().equals(witnesses.self()) ? held
                        : new HashWatch.Held(held.member(), held.hashes(), held.digests(),
                                held.voter(), contradicted(), trusted())).toList();
        known = known.after(withOwnVerdict, appliedIndex, parts.peers()::id);
    }

    private void rememberOwnVerdict() {
        parts.peers().ownName().ifPresent(self -> remember(new Witnesses(self, List.of(
                new HashWatch.Held(self, List.of(), List.of(), true, false, false))),
                parts.store().view().appliedIndex()));
    }

    private synchronized void judge(CompactionHashes compared, Witnesses.Majority majority) {
        followState();
        Verdict next = verdict.after(majority);
        if (compared != judged || next.equals(verdict)) {
            return;
        }
        if (next.kind() == Verdict.Kind.CLEAR) {
            clear(next, "it agrees with a majority");
        } else {
            verdict = next;
            logContradiction();
        }
        parts.thread().wake();
    }

    private void logContradiction() {
        LOG.error("a majority of the members contradicts this member's data; it gives up the"
                + " leadership and sends no snapshot", "revision", verdict.revision(),
                "next-step", NEXT_STEP);
    }

    private synchronized void followState() {
        CompactionHashes now = held();
        if (now != judged) {
            judged = now;
            if (contradicted()) {
                rememberOwnVerdict(); // the verdict may predate the start, and be known only here
            }
            clear(Verdict.NONE, "a snapshot has replaced it");
        }
    }

    private synchronized void clear(Verdict next, String reason) {
        if (verdict.kind() != Verdict.Kind.CLEAR) {
            LOG.warn("the verdict on this member's data has ended", "reason", reason);
        }
        verdict = next;
    }

    private CompactionHashes held() {
        return parts.store().committer().hashes();
    }

    @Override
    public int doWork(long nowNs) {
        if (held() != judged) {
            followState();
        }
        if (verdict.kind() != Verdict.Kind.CLEAR && parts.alone().getAsBoolean()) {
            clear(Verdict.NONE, "this member is the only voter");
        }
        store();
        return 0;
    }

    @Override
    public void onClose() {
        store();
    }

    /// Writes the verdict to disk if it has changed. A failed write is not repeated until the next
    /// compaction changes the verdict.
    private void store() {
        Verdict now = verdict;
        if (now != stored) {
            stored = now;
            file.write(() -> verdict);
        }
    }
}
