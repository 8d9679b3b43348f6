package kv.admin.keys;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import kv.admin.bulk.DeleteSelectionCall;
import kv.admin.bulk.Journals;
import kv.admin.frame.Attempt;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Masks;
import kv.admin.frame.Refusal;
import kv.admin.frame.TypedNumbers;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.history.ChangeSource;
import kv.client.history.LaterDeletions;
import kv.client.history.LeaseRestorePolicy;
import kv.client.history.ValueAtRevision;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.leases.LeaseReader;
import kv.client.leases.LockKeys;
import kv.client.safety.GraveAction;

/// Changes keys. Each change happens only if nobody else has changed the keys since the user saw
/// them.
///
/// @param masks keys whose values are hidden
record KeyChanges(Masks masks) {

    private static final int SAMPLE = 10;

    /// The result of a change.
    ///
    /// @param done whether it was made; otherwise somebody else has changed the key
    /// @param revision the revision of the change
    /// @param current the value of the other change; missing if the key was deleted
    /// @param theirs how it differs from the value that the user saw
    /// @param yours how the user's value differs from it
    /// @param lease the lease that was granted for the parameter `ttl`, in hex
    record Result(boolean done, long revision, Optional<Value> current, List<Part> theirs,
            List<Part> yours, Optional<String> lease) implements Attempt {

        Result(boolean done, long revision, Optional<Value> current, List<Part> theirs,
                List<Part> yours) {
            this(done, revision, current, theirs, yours, Optional.empty());
        }
    }

    /// @param deleted the number of deleted keys
    /// @param revision the revision of the deletion, which history/revert undoes
    record Deleted(long deleted, long revision) {
    }

    Result save(Visit visit) {
        Values values = visit.values();
        ByteString key = values.bytes("key");
        var put = PutRequest.newBuilder().setKey(key).setValue(values.bytes("value"));
        if (values.has("ttl")) {
            return saveWithNewLease(visit, put);
        }
        boolean creates = values.number("modified", 0) == 0;
        put.setLease(TypedNumbers.leaseId(values.text("lease")))
                .setIgnoreLease(!creates && !values.has("lease"));
        // An edit that insists after the key's deletion would bring a holder back.
        if (creates && LockKeys.nameOf(key, put.getLease()).isPresent()) {
            throw lockRefusal();
        }
        return put(visit, put.build());
    }

    private Result saveWithNewLease(Visit visit, PutRequest.Builder put) {
        if (visit.values().has("lease")) {
            throw Refusal.invalid("Send either lease or ttl, not both.");
        }
        long lease = NewLease.grant(visit, TypedNumbers.seconds(visit.values().text("ttl")));
        Result result = put(visit, put.setLease(lease).build());
        if (result.done()) {
            return new Result(true, result.revision(), Optional.empty(), List.of(), List.of(),
                    Optional.of(Long.toHexString(lease)));
        }
        NewLease.discard(visit, lease);
        return result;
    }

    private Result put(Visit visit, PutRequest put) {
        return change(visit, RequestOp.newBuilder().setRequestPut(put).build(), put.getValue());
    }

    private static Refusal lockRefusal() {
        return new Refusal(409, "Nothing was changed. " + LockKeys.EXPLANATION);
    }

    /// Writes an earlier value again. A key that exists keeps its lease, or stays without one. A
    /// deleted key gets the lease that [LeaseRestorePolicy] chooses.
    Result restore(Visit visit) {
        ByteString key = visit.values().bytes("key");
        KeyValue earlier = at(visit, key, visit.values().number("revision", 0)).orElseThrow(
                () -> new Refusal(409, "The key did not exist at this revision, or a compaction"
                        + " has removed that value."));
        KeyValue now = at(visit, key, 0).orElse(KeyValue.getDefaultInstance());
        if (LeaseRestorePolicy.isLock(earlier, now)) {
            throw lockRefusal();
        }
        if (visit.values().number("modified", 0) > 0) {
            return put(visit, PutRequest.newBuilder().setKey(key).setValue(earlier.getValue())
                    .setIgnoreLease(true).build());
        }
        PutRequest put = new LeaseRestorePolicy(
                new LeaseReader(visit.cluster())::exists, visit.values().flag("permanent"))
                .put(earlier, now)
                .orElseThrow(() -> new Refusal(410, "The lease of this key has ended. It can be"
                        + " restored without one; then it does not expire."));
        Supplier<Result> write = () -> put(visit, put);
        return visit.values().has("deletion") && now.getModRevision() == 0
                ? unlessDeletedAgain(visit, key, write) : write.get();
    }

    private static Result unlessDeletedAgain(Visit visit, ByteString key, Supplier<Result> write) {
        long deletion = visit.values().number("deletion", 0);
        var later = new LaterDeletions(KeySpace.of(visit.cluster()),
                ChangeSource.of(visit.patientCluster()), KeyRange.key(key), deletion);
        if (later.after(key, deletion) == LaterDeletions.Answer.NO) {
            Result result = write.get();
            if (!result.done() || later.takeBack(result.revision(), List.of(key)).isEmpty()) {
                return result;
            }
        }
        throw new Refusal(409, "Somebody has written and deleted this key since, or a compaction"
                + " hides that. It stays deleted; its history offers the earlier values.");
    }

    Result delete(Visit visit) {
        return change(visit, RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest
                .newBuilder().setKey(visit.values().bytes("key"))).build(), ByteString.EMPTY);
    }

    /// Makes a change if the key still has the revision in the parameter `modified`.
    ///
    /// @param wanted the user's value
    private Result change(Visit visit, RequestOp change, ByteString wanted) {
        ByteString key = visit.values().bytes("key");
        long modified = visit.values().number("modified", 0);
        TxnResponse answer = KeySpace.of(visit.cluster()).txn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL).setModRevision(modified))
                .addSuccess(change)
                .addFailure(RequestOp.newBuilder().setRequestRange(KeyRange.key(key).request()))
                .build());
        long revision = answer.getHeader().getRevision();
        if (answer.getSucceeded()) {
            return new Result(true, revision, Optional.empty(), List.of(), List.of());
        }
        Optional<KeyValue> current = answer.getResponses(0).getResponseRange().getKvsList()
                .stream().findFirst();
        if (masks.hide(key)) {
            return new Result(false, revision, current.map(pair -> Value.of(pair, masks)),
                    List.of(), List.of());
        }
        ByteString now = current.map(KeyValue::getValue).orElse(ByteString.EMPTY);
        ByteString seen = modified == 0 ? ByteString.EMPTY
                : at(visit, key, modified).map(KeyValue::getValue).orElse(now);
        return new Result(false, revision, current.map(Value::of),
                Part.compare(seen, now),
                Part.compare(seen, wanted));
    }

    /// Reads the key at a revision; empty if it did not exist, or its value was removed by a
    /// compaction.
    private static Optional<KeyValue> at(Visit visit, ByteString key, long revision) {
        try {
            return ValueAtRevision.read(KeySpace.of(visit.cluster()), key, revision);
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.COMPACTED))) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /// Asks before all keys with a prefix are deleted.
    Confirmation confirmDeletion(Visit visit) {
        KeyRange range = KeyRange.prefix(visit.values().bytes("prefix"));
        RangeResponse found = KeySpace.of(visit.cluster()).range(range.request()
                .setRevision(visit.values().number("revision", 0))
                .setKeysOnly(true).setLimit(SAMPLE).build());
        if (found.getCount() == 0) {
            throw new Refusal(409, "There are no such keys.");
        }
        List<String> sample = found.getKvsList().stream()
                .map(pair -> pair.getKey().toStringUtf8()).toList();
        return new Confirmation(GraveAction.DELETE_KEYS.question(range.inWords()) + " There "
                + (found.getCount() == 1 ? "is 1" : "are " + found.getCount())
                + (found.getMore() ? ", such as:" : ":"),
                Long.toString(found.getCount()), sample);
    }

    /// Deletes all keys with a prefix, unless one was written after the user has seen them.
    Deleted deleteAll(Visit visit, Journals journals) {
        TxnResponse answer = DeleteSelectionCall.deleteUnchanged(
                visit, List.of(KeyRange.prefix(visit.values().bytes("prefix"))), journals);
        return new Deleted(answer.getResponses(0).getResponseDeleteRange().getDeleted(),
                answer.getHeader().getRevision());
    }
}
