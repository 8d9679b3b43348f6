package kv.store.mvcc;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.spi.authentication.Identity;
import kv.api.spi.storage.Table;
import kv.store.auth.AccessCheck;
import kv.store.auth.AuthEdits;
import kv.store.auth.AuthState;
import kv.store.lease.Lease;
import kv.store.quota.QuotaCounter;
import kv.store.range.Interval;
import kv.store.range.KeyReads;
import kv.store.range.Pins;
import kv.store.range.ReadBudget;
import kv.store.schema.BumpMarker;
import kv.store.schema.ConfStateRow;
import kv.store.schema.LeaseRow;
import kv.store.schema.MetaRows;

/// Applies one log entry on kvd-apply, from [MvccStore#begin] to [#end]. The object is reused for
/// all entries.
///
/// Each operation either succeeds or throws a [KvException] and changes nothing; a rejected entry
/// still counts as applied. Results never depend on a clock, randomness or hash order, so all
/// members that apply the same entries have the same rows.
public final class WriteTxn {

    /// Size above which previous pairs are read after the deletion.
    public static final long LARGE_BYTES = 1 << 20;

    private static final Interval PLUGIN_KEYS =
            Interval.of(ByteString.copyFromUtf8("_kvd/"), ByteString.copyFromUtf8("_kvd0"));

    private final StoreState state;
    private final Compactor compactor;
    private final Headers headers;
    private final Changes changes;
    private final KvOps ops;
    private final TxnRunner txns;
    private final AuthEdits auth;
    private final ResponseRows rows;

    WriteTxn(StoreState state, Compactor compactor, Headers headers, QuotaCounter quotas) {
        this.state = state;
        this.compactor = compactor;
        this.headers = headers;
        rows = new ResponseRows(ReadBudget.of(state.responses()));
        changes = new Changes(state, quotas, compactor.snapshotSize());
        ops = new KvOps(changes, state.lessor, rows);
        txns = new TxnRunner(changes::reads, ops, state.lessor, rows);
        auth = new AuthEdits(() -> state.auth, state::change);
    }

    void begin(long index, long term, LargeEntryHooks ifLong) {
        changes.begin(index, term, ifLong);
        auth.storeFirstRevision();
        rows.begin();
    }

    /// Skips reads that are only needed for the response to this entry. Called on every member
    /// except the one that proposed the entry, and on all members when the log is replayed.
    public void responseNotNeeded() {
        rows.skip();
    }

    /// Counts the response to this entry in memory that was reserved before it was proposed.
    public void respondWithin(ReadBudget budget) {
        rows.countIn(budget);
    }

    /// The error to send if the response to this entry needs more memory than a [ReadBudget]
    /// allows. The entry has nevertheless been applied, as on the other members.
    public Optional<KvException> responseTooLarge() {
        return rows.refusal().map(refusal -> new KvException(refusal.status(),
                "kvd: the request was applied, but its response is too large to be sent; request"
                        + " fewer keys or no previous values"));
    }

    /// Ends the entry. Readers see its changes after [MvccStore#publish].
    public void end() {
        changes.end();
    }

    /// Called when the changes of all entries are published, so that the responses can be sent.
    void published() {
        rows.end();
    }

    /// Counts the size of the entry in the log towards the next sync of the engine, after which the
    /// log can release it.
    public void countEntryBytes(long bytes) {
        state.batches.open().addEntryBytes(bytes);
    }

    /// Any thread.
    LiveKeyChecksums checksums() {
        return changes.checksums();
    }

    /// Raft index of the entry.
    public long index() {
        return state.batches.open().consistentIndex();
    }

    /// The store's revision, including the changes that the entry has made so far.
    public long revision() {
        return changes.revision();
    }

    /// The users and roles, including the changes of this entry.
    public AuthState users() {
        return state.auth;
    }

    /// Applies changes of users and roles.
    public AuthEdits userEdits() {
        return auth;
    }

    /// Creates the permission checks for a caller, which use the users and roles of [#users].
    public AccessCheck access(Identity caller) {
        return new AccessCheck(state.auth, state.lessor, caller);
    }

    /// Sets a key.
    ///
    /// @throws KvException if the lease does not exist, or if `ignore_value` or `ignore_lease` is
    ///     set for a missing key
    public PutResponse put(PutRequest request) {
        return ops.put(request, headers);
    }

    /// Deletes a range of keys.
    public DeleteRangeResponse deleteRange(DeleteRangeRequest request) {
        return ops.deleteRange(request, headers);
    }

    /// Deletes a range of keys like [#deleteRange], but does not read many previous pairs: they
    /// would block the thread and fill the memory.
    ///
    /// @return a [DeleteRangeResponse] or a [LargeDeletion]
    public Object delete(DeleteRangeRequest request) {
        long before = changes.revision();
        boolean pairs = request.getPrevKv() && !request.getRangeEnd().isEmpty() && rows.needed();
        if (!pairs || !changes.reads().exceeds(
                Interval.of(request.getKey(), request.getRangeEnd()), before, LARGE_BYTES)) {
            return deleteRange(request);
        }
        return new LargeDeletion(
                deleteRange(request.toBuilder().clearPrevKv().build()), state.pins.keep(before));
    }

    /// A deletion whose previous pairs are read later, see [ReadView#parts].
    ///
    /// @param response the response without the pairs
    /// @param before the revision that contains the pairs; must be closed, because compaction waits
    ///     for it
    public record LargeDeletion(DeleteRangeResponse response, Pins.Kept before) {
    }

    /// Reads a range, including this entry's changes.
    ///
    /// @throws KvException if the revision was compacted or does not exist yet
    public RangeResponse range(RangeRequest request) {
        KeyReads reads = changes.reads();
        long at = reads.resolve(request.getRevision());
        return rows.read(budget -> reads.range(request, at, budget).toBuilder(),
                RangeResponse.newBuilder()).setHeader(headers.at(reads.revision())).build();
    }

    /// Runs a transaction.
    ///
    /// @throws KvException if a check of the executed branch fails
    public TxnResponse txn(TxnRequest request) {
        TxnResponse.Builder response = txns.run(TxnPath.of(request, changes.reads()));
        return response.setHeader(headers.at(changes.revision())).build();
    }

    /// Compacts: history below the revision becomes unreadable at once and is removed in the
    /// background.
    ///
    /// @throws KvException if the revision was compacted already or does not exist yet
    public Compaction compact(long revision) {
        if (revision <= state.compactRevision) {
            throw new KvException(ErrorCode.COMPACTED);
        }
        if (revision > changes.revision()) {
            throw new KvException(ErrorCode.FUTURE_REVISION);
        }
        long previous = state.compactRevision;
        state.compactRevision = revision;
        state.batches.open().change(Table.META,
                MetaRows.key(MetaRows.SCHEDULED_COMPACT_REVISION), MetaRows.revision(revision));
        CompletableFuture<Void> finished = compactor.add(revision, previous);
        CompactionResponse response = CompactionResponse.newBuilder()
                .setHeader(headers.at(changes.revision())).build();
        return new Compaction(response, finished);
    }

    /// Raises the revision of restored data, tells the plugins, and compacts the history. Only
    /// for the first entry after a restore.
    public void bumpRevision(long revision) {
        // The live keys count, because members finish an earlier compaction at different times.
        var markers = new TreeSet<byte[]>(Arrays::compareUnsigned);
        changes.reads().allMatch(PLUGIN_KEYS, hit -> {
            BumpMarker.of(hit.key()).ifPresent(markers::add);
            return true;
        });
        changes.skipTo(Math.max(revision, changes.revision() + 1));
        markers.forEach(marker -> changes.put(marker, changes.find(marker), ByteString.EMPTY, 0));
        compact(changes.revision());
    }

    /// An accepted compaction.
    ///
    /// @param response the response to the client
    /// @param finished completed on kvd-apply when the history has been removed; the response
    ///        to a `physical` request waits for it
    public record Compaction(CompactionResponse response, CompletableFuture<Void> finished) {
    }

    /// Grants a lease, whose id was chosen by the proposer.
    ///
    /// @throws KvException if the id is in use or the time to live is too long
    public LeaseGrantResponse leaseGrant(long id, long ttlSeconds) {
        Lease lease = state.lessor.grant(id, ttlSeconds);
        write(lease.row());
        return LeaseGrantResponse.newBuilder().setHeader(headers.at(changes.revision()))
                .setID(id).setTTL(lease.grantedTtlSeconds()).build();
    }

    /// Revokes a lease and deletes its keys, in byte order and in one revision.
    ///
    /// @throws KvException if the lease does not exist
    public LeaseRevokeResponse leaseRevoke(long id) {
        Lease lease = state.lessor.require(id);
        state.lessor.drainKeys(id,
                key -> changes.delete(new Interval(key, null, true), unused -> { }));
        state.lessor.remove(lease);
        state.batches.open().change(Table.LEASE, LeaseRow.key(id), null);
        return LeaseRevokeResponse.newBuilder()
                .setHeader(headers.at(changes.revision())).build();
    }

    /// Stores the remaining time of leases; unknown leases are ignored.
    ///
    /// @param stored whether the times are also written to the engine, which requires cluster
    ///     version 3.6
    public void leaseCheckpoint(List<LeaseCheckpoint> checkpoints, boolean stored) {
        for (LeaseCheckpoint checkpoint : checkpoints) {
            state.lessor.find(checkpoint.getID()).ifPresent(lease -> {
                LeaseRow row = state.lessor.checkpoint(lease, checkpoint.getRemainingTTL());
                if (stored) {
                    write(row);
                }
            });
        }
    }

    private void write(LeaseRow row) {
        state.batches.open().change(Table.LEASE, LeaseRow.key(row.id()), row.encode());
    }

    /// Sets a row of a small table: members, cluster, alarm, auth, meta.
    public void putRow(Table table, byte[] key, byte[] value) {
        state.change(table, Collections.singletonMap(key, value));
    }

    /// Deletes a row of a small table.
    public void deleteRow(Table table, byte[] key) {
        state.change(table, Collections.singletonMap(key, null));
    }

    /// Stores the Raft membership (ConfState) after it has changed.
    public void confState(ConfStateRow confState) {
        putRow(Table.META, MetaRows.key(MetaRows.CONF_STATE), confState.encode());
    }

    long writtenBytes() {
        return changes.writtenBytes();
    }
}
