package kv.admin.transactions;

import com.google.protobuf.ByteString;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.admin.keys.NewLease;
import kv.admin.transactions.Draft.Operation;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareResult;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// Runs a [Draft] once, and gives each put the lease that the user has chosen. Used by one thread.
///
/// Servers refuse to keep the lease of a key that does not exist. So it reads which of these keys
/// exist, and nests the draft in a transaction that requires the same. A nested transaction for
/// each put would need no read, but contain the value twice, and so halve its largest size.
final class DraftRun {

    private static final int MAX_ATTEMPTS = 20;

    private final Draft draft;
    private final Visit visit;
    private final KeySpace keys;
    private final Map<Operation, Long> newLeases = new IdentityHashMap<>();

    DraftRun(Draft draft, Visit visit) {
        this.draft = draft;
        this.visit = visit;
        this.keys = KeySpace.of(visit.cluster());
    }

    TxnResponse run() {
        operations().filter(put -> put.ttlSeconds() > 0)
                .forEach(put -> newLeases.put(put, NewLease.grant(visit, put.ttlSeconds())));
        List<ByteString> keeping = operations().map(one -> one.request().getRequestPut())
                .filter(PutRequest::getIgnoreLease).map(PutRequest::getKey).distinct().toList();
        TxnResponse done = keeping.isEmpty() ? keys.txn(request(Set.of())) : runNested(keeping);
        draft.branch(!done.getSucceeded()).stream().filter(newLeases::containsKey)
                .forEach(unwritten -> NewLease.discard(visit, newLeases.get(unwritten)));
        return done;
    }

    private Stream<Operation> operations() {
        return Stream.concat(draft.then().stream(), draft.otherwise().stream());
    }

    /// @param keeping the keys that keep their lease
    private TxnResponse runNested(List<ByteString> keeping) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Set<ByteString> existing = existing(keeping);
            TxnResponse outer = keys.txn(TxnRequest.newBuilder()
                    .addAllCompare(keeping.stream()
                            .map(key -> existence(key, existing.contains(key))).toList())
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(request(existing))).build());
            if (outer.getSucceeded()) {
                return outer.getResponses(0).getResponseTxn().toBuilder()
                        .setHeader(outer.getHeader()).build();
            }
        }
        throw new Refusal(409, "Nothing was changed, because other clients create and delete"
                + " these keys too often. Choose when they expire, instead of \"as before\".");
    }

    private Set<ByteString> existing(List<ByteString> names) {
        TxnRequest.Builder counts = TxnRequest.newBuilder();
        names.forEach(name -> counts.addSuccess(RequestOp.newBuilder()
                .setRequestRange(KeyRange.key(name).request().setCountOnly(true))));
        TxnResponse found = keys.txn(counts.build());
        return IntStream.range(0, names.size())
                .filter(i -> found.getResponses(i).getResponseRange().getCount() > 0)
                .mapToObj(names::get).collect(Collectors.toSet());
    }

    private static Compare existence(ByteString key, boolean exists) {
        return Compare.newBuilder().setKey(key).setTarget(CompareTarget.CREATE).setCreateRevision(0)
                .setResult(exists ? CompareResult.GREATER : CompareResult.EQUAL).build();
    }

    private TxnRequest request(Set<ByteString> existing) {
        return draft.request(operation -> {
            if (!operation.request().hasRequestPut()) {
                return operation.request();
            }
            PutRequest put = operation.request().getRequestPut();
            return RequestOp.newBuilder().setRequestPut(put.toBuilder()
                    .setLease(newLeases.getOrDefault(operation, put.getLease()))
                    .setIgnoreLease(put.getIgnoreLease() && existing.contains(put.getKey())))
                    .build();
        });
    }
}
