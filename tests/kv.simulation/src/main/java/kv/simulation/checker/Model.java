package kv.simulation.checker;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// The complete key history in the simplest possible form. It supports only the requests that the
/// simulation's clients send. Confined to the simulation's thread.
public final class Model {

    /// The field of the command with which the first leader raises the revision of restored data.
    private static final int BUMP_FIELD = 107_118_100;

    private static final Version ABSENT = new Version(ByteString.EMPTY, null, 0, 0, 0, 0);

    /// Protobuf's comparator is slow for long keys that are equal.
    private final TreeMap<ByteString, TreeMap<Long, Version>> keys = new TreeMap<>((a, b) ->
            a.equals(b) ? 0 : ByteString.unsignedLexicographicalComparator().compare(a, b));
    private final List<Version> changes = new ArrayList<>();
    private final Map<Long, Set<ByteString>> leases = new HashMap<>();
    private final Set<ByteString> values = new HashSet<>();
    private final Rights rights = new Rights();
    private final LongConsumer revoked;
    private long revision = 1;
    private long compacted = -1;

    /// The state of a key after one change.
    ///
    /// @param value the value; null if the key was deleted
    public record Version(ByteString key, ByteString value, long created, long modified,
            long version, long lease) {

        boolean deleted() {
            return value == null;
        }
    }

    /// @param revoked called with the id of each lease that was revoked
    public Model(LongConsumer revoked) {
        this.revoked = revoked;
    }

    /// The newest revision.
    public long revision() {
        return revision;
    }

    /// The compacted revision; -1 if there was no compaction.
    public long compacted() {
        return compacted;
    }

    /// The users and their permissions.
    public Rights rights() {
        return rights;
    }

    /// Whether a lease was granted and has not ended.
    public boolean hasLease(long id) {
        return leases.containsKey(id);
    }

    /// All changes in order.
    public List<Version> changes() {
        return changes;
    }

    /// Returns the state of a key at a revision; null if it did not exist.
    public Version at(ByteString key, long atRevision) {
        TreeMap<Long, Version> history = keys.get(key);
        Map.Entry<Long, Version> found =
                history == null ? null : history.floorEntry(atRevision);
        return found == null || found.getValue().deleted() ? null : found.getValue();
    }

    /// All changes of one revision.
    public List<Version> changedBy(long atRevision) {
        List<Version> found = new ArrayList<>();
        keys.values().forEach(history -> {
            Version version = history.get(atRevision);
            if (version != null) {
                found.add(version);
            }
        });
        return found;
    }

    /// All keys at a revision.
    public SortedMap<ByteString, Version> all(long atRevision) {
        TreeMap<ByteString, Version> found = new TreeMap<>(keys.comparator());
        keys.keySet().forEach(key -> {
            Version version = at(key, atRevision);
            if (version != null) {
                found.put(key, version);
            }
        });
        return found;
    }

    /// Begins with these keys, which have no leases, and without their history.
    void restore(Collection<Version> restored, long atRevision) {
        restored.forEach(this::change);
        revision = atRevision;
    }

    /// Applies a committed command.
    ///
    /// @return false if the command sets a value that was set before. This is an error, because
    ///     clients never repeat a value, except in the queue of the lock
    boolean apply(InternalRaftRequest command) {
        rights.apply(command);
        if (!rights.allows(command.getHeader(), protectedKeys(command))) {
            return true;
        }
        int before = changes.size();
        if (command.hasPut()) {
            put(command.getPut());
        } else if (command.hasDeleteRange()) {
            delete(command.getDeleteRange());
        } else if (command.hasTxn()) {
            txn(operations(command.getTxn()));
        } else if (command.hasCompaction()) {
            compact(command.getCompaction().getRevision());
        } else if (command.hasLeaseGrant()) {
            leases.putIfAbsent(command.getLeaseGrant().getID(),
                    new TreeSet<>(keys.comparator()));
        } else if (command.hasLeaseRevoke()) {
            revoke(command.getLeaseRevoke().getID());
        } else if (command.getUnknownFields().hasField(BUMP_FIELD)) {
            revision = command.getUnknownFields().getField(BUMP_FIELD).getVarintList().getFirst();
            compact(revision);
        }
        boolean fresh = true;
        for (Version change : changes.subList(before, changes.size())) {
            fresh &= change.deleted() || change.key().startsWith(LockChecker.NAME)
                    || values.add(change.value());
        }
        return fresh;
    }

    /// The keys for which the caller of a command needs a permission. Transactions read only keys
    /// that they also compare or write.
    private Collection<ByteString> protectedKeys(InternalRaftRequest command) {
        if (command.hasPut()) {
            return List.of(command.getPut().getKey());
        }
        if (command.hasDeleteRange()) {
            return List.of(command.getDeleteRange().getKey());
        }
        if (command.hasLeaseRevoke() && !rights.unlimited(command.getHeader())) {
            return leases.getOrDefault(command.getLeaseRevoke().getID(), Set.of());
        }
        return Stream.concat(command.getTxn().getCompareList().stream().map(Compare::getKey),
                command.getTxn().getSuccessList().stream().map(op -> op.getRequestPut().getKey()))
                .toList();
    }

    private void put(PutRequest request) {
        if (request.getLease() == 0 || leases.containsKey(request.getLease())) {
            put(request, ++revision);
        }
    }

    private void put(PutRequest request, long at) {
        Version old = at(request.getKey(), at);
        detach(old);
        if (request.getLease() != 0) {
            leases.get(request.getLease()).add(request.getKey());
        }
        change(new Version(request.getKey(), request.getValue(),
                old == null ? at : old.created(), at, old == null ? 1 : old.version() + 1,
                request.getLease()));
    }

    private void delete(DeleteRangeRequest request) {
        long next = revision + 1;
        for (ByteString key : selected(request.getKey(), request.getRangeEnd())) {
            if (at(key, next) != null) {
                delete(key, next);
                revision = next;
            }
        }
    }

    private void delete(ByteString key, long at) {
        detach(at(key, at));
        change(new Version(key, null, 0, at, 0, 0));
    }

    private void detach(Version old) {
        Set<ByteString> attached = old == null ? null : leases.get(old.lease());
        if (attached != null) {
            attached.remove(old.key());
        }
    }

    private void change(Version version) {
        keys.computeIfAbsent(version.key(), key -> new TreeMap<>())
                .put(version.modified(), version);
        changes.add(version);
    }

    /// The operations that a transaction chooses, with those of its nested transactions.
    private List<RequestOp> operations(TxnRequest request) {
        boolean succeeds = request.getCompareList().stream().allMatch(this::holds);
        return (succeeds ? request.getSuccessList() : request.getFailureList()).stream()
                .flatMap(op -> op.hasRequestTxn()
                        ? operations(op.getRequestTxn()).stream() : Stream.of(op)).toList();
    }

    private void txn(List<RequestOp> operations) {
        long at = revision + 1;
        for (RequestOp op : operations) {
            long lease = op.getRequestPut().getLease();
            if (op.hasRequestPut() && (lease == 0 || hasLease(lease))) {
                put(op.getRequestPut(), at);
                revision = at;
            } else if (op.hasRequestDeleteRange()) {
                delete(op.getRequestDeleteRange());
            }
        }
    }

    private boolean holds(Compare compare) {
        List<Version> found = selected(compare.getKey(), compare.getRangeEnd()).stream()
                .map(key -> at(key, revision)).filter(Objects::nonNull).toList();
        return (found.isEmpty() ? List.of(ABSENT) : found).stream().allMatch(version -> {
            long difference = compare.getTarget() == Compare.CompareTarget.CREATE
                    ? version.created() - compare.getCreateRevision()
                    : version.modified() - compare.getModRevision();
            return compare.getResult() == Compare.CompareResult.GREATER
                    ? difference > 0 : difference == 0;
        });
    }

    private Set<ByteString> selected(ByteString key, ByteString rangeEnd) {
        return rangeEnd.isEmpty() ? Set.of(key) : keys.subMap(key, rangeEnd).keySet();
    }

    private void compact(long at) {
        if (at > compacted && at <= revision) {
            compacted = at;
        }
    }

    private void revoke(long id) {
        Set<ByteString> attached = leases.remove(id);
        if (attached == null) {
            return;
        }
        revoked.accept(id);
        if (!attached.isEmpty()) {
            revision++;
            List.copyOf(attached).forEach(key -> delete(key, revision));
        }
    }
}
