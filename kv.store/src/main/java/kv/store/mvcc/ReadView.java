package kv.store.mvcc;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.spi.authentication.Identity;
import kv.store.auth.AccessCheck;
import kv.store.auth.AuthState;
import kv.store.engine.HistorySizeEstimate;
import kv.store.engine.RowScrubber;
import kv.store.index.IndexCursor;
import kv.store.lease.Lessor;
import kv.store.quota.PrefixQuota;
import kv.store.quota.QuotaTable;
import kv.store.quota.WriteGrowth;
import kv.store.quota.WriteGrowth.Growth;
import kv.store.range.Interval;
import kv.store.range.KeyReads;
import kv.store.range.NeededRows;
import kv.store.range.RangeAnswer;
import kv.store.range.RangeChunks;
import kv.store.range.RangeParts;
import kv.store.range.RangeResult;
import kv.store.range.RangeSize;
import kv.store.range.ReadBudget;
import kv.store.range.ResponseSizeEstimator;
import kv.store.range.VisitedKeys;
import kv.store.rows.RowSource;
import kv.store.rows.TableRows;

/// A published state, from which all requests read. Immutable; any thread. A request takes one view
/// and uses it to its end.
///
/// If a compaction has passed the view in the meantime, a request for the newest revision continues
/// on the newest view, which is equally correct. So does every request whose engine was replaced by
/// a snapshot from another member.
public final class ReadView {

    private final AppliedPoint applied;
    private final KeyReads reads;
    private final TableRows tables;
    private final AuthState users;
    private final Lessor lessor;
    private final Supplier<ReadView> newest;

    /// The last applied entry.
    ///
    /// @param index the entry's raft index
    /// @param term the entry's term
    public record AppliedPoint(long index, long term) {
    }

    ReadView(AppliedPoint applied, KeyReads reads, TableRows tables, AuthState users,
            Lessor lessor, Supplier<ReadView> newest) {
        this.applied = applied;
        this.reads = reads;
        this.tables = tables;
        this.users = users;
        this.lessor = lessor;
        this.newest = newest;
    }

    /// Returns the same state for one client's read, which ends with `request canceled` at its next
    /// key or batch of rows once `givenUp` is true.
    public ReadView until(BooleanSupplier givenUp) {
        Supplier<ReadView> states = newest; // a response that waits must not keep this view
        return new ReadView(applied, new KeyReads(reads.index(), reads.revision(),
                reads.compactRevision(), reads.rows(), reads.pins(), reads.responses(), givenUp),
                tables, users, lessor, () -> states.get().until(givenUp));
    }

    /// Raft index of the last entry in this state.
    public long appliedIndex() {
        return applied.index();
    }

    /// Term of the last entry in this state.
    public long term() {
        return applied.term();
    }

    /// The newest revision.
    public long revision() {
        return reads.revision();
    }

    /// The compact revision, below which nothing may be read; -1 if there was no compaction.
    public long compactRevision() {
        return reads.compactRevision();
    }

    /// The small tables: members, alarms, cluster version, users, roles.
    public TableRows tables() {
        return tables;
    }

    /// Users and roles.
    public AuthState users() {
        return users;
    }

    /// Creates the permission checks for a caller, which use the users and roles of this state.
    public AccessCheck access(Identity caller) {
        return new AccessCheck(users, lessor, caller);
    }

    /// The leases. Unlike the rest of the view they are not immutable: later changes are visible at
    /// once.
    public Lessor lessor() {
        return lessor;
    }

    /// Number of keys.
    public long keyCount() {
        return reads.index().liveKeys();
    }

    /// Whether a key is known to exist at a revision; false if the revision is compacted. May walk
    /// the whole index.
    public boolean hasKeysAt(long revision) {
        IndexCursor cursor = reads.index().cursor(new byte[0], null);
        while (revision >= compactRevision() && cursor.next()) {
            if (cursor.existsAt(revision)) {
                return true;
            }
        }
        return false;
    }

    /// Executes a range request. May read from disk and take long, so it runs on kvd-read.
    ///
    /// @throws KvException if the requested revision was compacted or does not exist yet, or if the
    ///         response exceeds a [ReadBudget]
    public RangeResult range(RangeRequest request) {
        return read(request.getRevision(), (reads, at) -> {
            try (ReadBudget budget = ReadBudget.of(reads.responses())) {
                return reads.range(request, at, budget);
            }
        });
    }

    /// Executes a range request like [#range], but reads a large response only while it is sent, so
    /// its size is not limited by memory.
    ///
    /// @param wholeBytes maximum size of rows that are read at once
    public RangeAnswer answer(RangeRequest request, long wholeBytes, ReadBudget budget) {
        return read(request.getRevision(), (reads, at) ->
                reads.answer(request, at, newestReads(newest), wholeBytes, budget));
    }

    /// Reads the rows of a range in key order and in parts, at a revision that
    /// [kv.store.range.Pins#keep] protects. It may have been compacted meanwhile.
    ///
    /// @throws KvException if its history is already removed
    public RangeParts parts(RangeRequest request, long at) {
        Supplier<KeyReads> states = newestReads(newest);
        KeyReads pinned = KeyReads.pinned(states, at);
        try {
            return pinned.parts(request, at, states, ReadBudget.UNLIMITED);
        } finally {
            pinned.pins().unpin(at);
        }
    }

    /// Static, so that a response that waits for its client does not keep this view in memory.
    private static Supplier<KeyReads> newestReads(Supplier<ReadView> newest) {
        return () -> newest.get().reads;
    }

    /// Whether the pairs of a range are larger than `maxBytes`. Does not read them.
    public boolean exceeds(RangeRequest request, long maxBytes) {
        KeyReads current = unretired();
        return current.exceeds(Interval.of(request.getKey(), request.getRangeEnd()),
                current.revision(), maxBytes);
    }

    /// The state for a read without a pin. One that a snapshot replaces may have lost its keys.
    private KeyReads unretired() {
        return reads.pins().retired() ? newest.get().unretired() : reads;
    }

    /// Runs a read at a requested revision, which is pinned during the read.
    private <T> T read(long revision, BiFunction<KeyReads, Long, T> action) {
        for (ReadView view = this;; view = newest.get()) {
            long at = view.reads.resolve(revision);
            if (view.reads.pins().pin(at)) {
                try {
                    return action.apply(view.reads, at);
                } finally {
                    view.reads.pins().unpin(at);
                }
            }
            if (revision > 0 && !view.reads.pins().retired()) {
                throw new KvException(ErrorCode.COMPACTED);
            }
        }
    }

    /// Executes a range request if it is small, in key order and completely in memory. Safe on
    /// event loops.
    ///
    /// @return empty if the request must run on kvd-read instead
    /// @throws KvException if the requested revision was compacted or does not exist yet
    public Optional<RangeResult> rangeInline(RangeRequest request) {
        long at = reads.resolve(request.getRevision());
        RangeResult result = reads.rangeWithoutWaiting(request, at);
        return reads.pins().floor() > at ? Optional.empty() : Optional.ofNullable(result);
    }

    /// Estimates the responses to writes.
    public ResponseSizeEstimator expectedRows() {
        return new ResponseSizeEstimator(reads);
    }

    /// See [NeededRows#areCold].
    public boolean needsColdRows(RequestOp write) {
        try {
            return neededRows(reads).areCold(write);
        } catch (IllegalStateException closed) {
            return false; // a snapshot has replaced the engine
        }
    }

    /// See [NeededRows#fetch]. Runs on kvd-read.
    public void fetchRows(RequestOp write, ReadBudget budget) {
        read(0, (pinned, at) -> {
            neededRows(pinned).fetch(write, budget);
            return null;
        });
    }

    private static NeededRows neededRows(KeyReads state) {
        return new NeededRows(state, compare -> Compares.holds(compare, state));
    }

    /// Estimates the work of writes.
    public VisitedKeys visitedKeys() {
        return new VisitedKeys(reads);
    }

    /// See [WriteGrowth#ofPuts]. Too high if a compaction has passed this view.
    public Map<PrefixQuota, Growth> growthByPuts(QuotaTable quotas, TxnRequest request) {
        return WriteGrowth.ofPuts(quotas, reads, request);
    }

    /// See [WriteGrowth#net]. Runs on kvd-read.
    public Map<PrefixQuota, Growth> netGrowth(QuotaTable quotas, TxnRequest request) {
        return read(0, (pinned, at) -> WriteGrowth.net(quotas, pinned, request));
    }

    /// Estimates the size of a range.
    public RangeSize size(RangeRequest request) {
        return reads.size(request);
    }

    /// Estimates the size of a transaction that changes nothing, whichever branch it takes.
    public RangeSize size(TxnRequest request) {
        return Stream.concat(
                request.getCompareList().stream().map(one -> size(RangeRequest.newBuilder()
                        .setKey(one.getKey()).setRangeEnd(one.getRangeEnd()).build())),
                Stream.of(request.getSuccessList(), request.getFailureList())
                        .flatMap(List::stream)
                        .map(op -> op.hasRequestTxn()
                                ? size(op.getRequestTxn()) : size(op.getRequestRange())))
                .reduce(RangeSize.SMALL, RangeSize::or);
    }

    /// Executes a range request in chunks, which are read on kvd-read.
    ///
    /// @param maxRequestBytes request size limit, from which the chunk size follows
    /// @throws KvException if the requested revision was compacted or does not exist yet
    public RangeChunks rangeStream(RangeRequest request, int maxRequestBytes) {
        return new RangeChunks(unretired(), newestReads(newest), request, maxRequestBytes);
    }

    /// Runs a transaction that changes nothing, see [RequestChecks#readOnly]. Runs on kvd-read.
    ///
    /// @throws KvException if a range in the executed branch has a compacted or future revision, or
    ///         if the response exceeds a [ReadBudget]
    public TxnResponse txn(TxnRequest request, Headers headers, ReadBudget budget) {
        for (ReadView view = this;; view = newest.get()) {
            KeyReads reads = view.reads;
            if (reads.pins().pin(reads.compactRevision())) {
                try {
                    return txn(request, reads, headers, budget);
                } finally {
                    reads.pins().unpin(reads.compactRevision());
                }
            }
        }
    }

    private TxnResponse txn(
            TxnRequest request, KeyReads pinned, Headers headers, ReadBudget budget) {
        ResponseRows rows = new ResponseRows(budget);
        TxnResponse.Builder response = new TxnRunner(() -> pinned, null, lessor, rows)
                .run(TxnPath.of(request, pinned));
        rows.refusal().ifPresent(refusal -> {
            throw refusal;
        });
        return response.setHeader(headers.at(pinned.revision())).build();
    }

    /// Returns a view of the same state that reads from other batches.
    ReadView over(RowSource rows) {
        return new ReadView(applied, new KeyReads(reads.index(), reads.revision(),
                reads.compactRevision(), rows, reads.pins(), reads.responses()),
                tables, users, lessor, newest);
    }

    /// Runs a [RowScrubber#step] on this state. Reads from disk.
    public boolean verify(RowScrubber check, int bytes) {
        return check.step(reads(), bytes);
    }

    KeyReads reads() {
        return reads;
    }

    /// Lets the weights visit some more keys, and returns whether they have visited all.
    public boolean weigh(HistorySizeEstimate weights) {
        return weights.step(reads.index());
    }
}
