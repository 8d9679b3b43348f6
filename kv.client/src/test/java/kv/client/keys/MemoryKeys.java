package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.history.ChangeSource;

/// A small store with all earlier revisions, for tests. It accepts the requests of `kv.client`
/// and refuses what etcd refuses, such as two changes of a key in one transaction.
public final class MemoryKeys implements KeySpace, ChangeSource {

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final int MAX_OPERATIONS = 128;

    private final List<NavigableMap<ByteString, KeyValue>> revisions = new ArrayList<>();
    private int ranges;
    private int transactions;
    private int historyReads;
    private long compactRevision;
    private Runnable beforeTransaction = () -> { };

    /// Creates an empty store at revision 1.
    public MemoryKeys() {
        NavigableMap<ByteString, KeyValue> empty =
                new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        revisions.add(empty);
        revisions.add(empty);
    }

    /// Puts keys in one revision, in the form `key=value`.
    public MemoryKeys put(String... pairs) {
        NavigableMap<ByteString, KeyValue> next = next();
        for (String pair : pairs) {
            put(next, PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(pair.replaceFirst("(?s)=.*", "")))
                    .setValue(ByteString.copyFromUtf8(pair.replaceFirst("(?s)[^=]*=", "")))
                    .build());
        }
        revisions.add(next);
        return this;
    }

    /// Puts a key with a lease and an empty value.
    public MemoryKeys putLeased(String key, long lease) {
        NavigableMap<ByteString, KeyValue> next = next();
        put(next, PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setLease(lease)
                .build());
        revisions.add(next);
        return this;
    }

    /// Deletes keys in one revision.
    public MemoryKeys delete(String... names) {
        NavigableMap<ByteString, KeyValue> next = next();
        Stream.of(names).map(ByteString::copyFromUtf8).forEach(next::remove);
        revisions.add(next);
        return this;
    }

    /// Makes [#changes] lack all revisions before the current one.
    public void compactChanges() {
        compactRevision = revision();
    }

    /// The number of reads of changes that had any revision to read.
    public int historyReads() {
        return historyReads;
    }

    /// Reports only deletions.
    @Override
    public Span changes(KeyRange range, long first, long last, Consumer<Event> events) {
        long end = last == 0 ? revision() : last;
        historyReads += first <= end ? 1 : 0;
        for (int at = (int) Math.max(first, compactRevision); at <= end; at++) {
            for (ByteString key : revisions.get(at - 1).keySet()) {
                if (!revisions.get(at).containsKey(key) && range.meets(KeyRange.key(key))) {
                    events.accept(Event.newBuilder().setType(Event.EventType.DELETE)
                            .setKv(KeyValue.newBuilder().setKey(key).setModRevision(at)).build());
                }
            }
        }
        return new Span(end, first < compactRevision ? compactRevision : 0);
    }

    /// Runs an action before one of the following transactions; 1 is the next.
    public void beforeTransaction(int number, Runnable action) {
        int due = transactions + number - 1;
        beforeTransaction(() -> {
            if (transactions == due) {
                beforeTransaction(() -> { });
                action.run();
            }
        });
    }

    /// Runs an action before each transaction, such as a change by another client.
    public void beforeTransaction(Runnable action) {
        beforeTransaction = action;
    }

    /// The current revision.
    public long revision() {
        return revisions.size() - 1;
    }

    /// The number of range requests so far.
    public int ranges() {
        return ranges;
    }

    /// The number of transactions so far.
    public int transactions() {
        return transactions;
    }

    /// All keys in the form `key=value`.
    public List<String> texts() {
        return revisions.getLast().values().stream().map(pair -> pair.getKey().toStringUtf8()
                + "=" + pair.getValue().toStringUtf8()).toList();
    }

    /// Returns a key, or the default instance.
    public KeyValue get(String key) {
        return revisions.getLast().getOrDefault(
                ByteString.copyFromUtf8(key), KeyValue.getDefaultInstance());
    }

    private NavigableMap<ByteString, KeyValue> next() {
        return new TreeMap<>(revisions.getLast());
    }

    private ResponseHeader header() {
        return ResponseHeader.newBuilder().setRevision(revision()).setClusterId(7).build();
    }

    @Override
    public RangeResponse range(RangeRequest request) {
        ranges++;
        NavigableMap<ByteString, KeyValue> all = request.getRevision() == 0
                ? revisions.getLast() : revisions.get((int) request.getRevision());
        ByteString end = request.getRangeEnd();
        NavigableMap<ByteString, KeyValue> found = end.isEmpty()
                ? all.subMap(request.getKey(), true, request.getKey(), true)
                : end.equals(ZERO) ? all.tailMap(request.getKey(), true)
                : all.comparator().compare(request.getKey(), end) >= 0 ? new TreeMap<>()
                : all.subMap(request.getKey(), true, end, false);
        RangeResponse.Builder answer = RangeResponse.newBuilder().setHeader(header())
                .setCount(found.size());
        if (!request.getCountOnly()) {
            long limit = request.getLimit() == 0 ? Long.MAX_VALUE : request.getLimit();
            answer.setMore(found.size() > limit);
            found.values().stream().limit(limit).forEach(pair -> answer.addKvs(
                    request.getKeysOnly() ? pair.toBuilder().clearValue().build() : pair));
        }
        return answer.build();
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        beforeTransaction.run();
        transactions++;
        if (Math.max(request.getCompareCount(), request.getSuccessCount()) > MAX_OPERATIONS) {
            throw new KvException(ErrorCode.TOO_MANY_OPS);
        }
        boolean holds = request.getCompareList().stream().allMatch(this::holds);
        List<RequestOp> operations = holds ? request.getSuccessList() : request.getFailureList();
        NavigableMap<ByteString, KeyValue> next = next();
        Set<ByteString> changed = new HashSet<>();
        TxnResponse.Builder answer = TxnResponse.newBuilder().setSucceeded(holds);
        for (RequestOp operation : operations) {
            if (operation.hasRequestRange()) {
                answer.addResponses(ResponseOp.newBuilder()
                        .setResponseRange(range(operation.getRequestRange())));
                continue;
            }
            ByteString key = operation.hasRequestPut() ? operation.getRequestPut().getKey()
                    : operation.getRequestDeleteRange().getKey();
            if (!changed.add(key)) {
                throw new KvException(ErrorCode.DUPLICATE_KEY);
            }
            if (operation.hasRequestPut()) {
                put(next, operation.getRequestPut());
            } else {
                next.remove(key);
            }
            answer.addResponses(ResponseOp.getDefaultInstance());
        }
        if (!changed.isEmpty()) {
            revisions.add(next);
        }
        return answer.setHeader(header()).build();
    }

    private boolean holds(Compare compare) {
        KeyValue pair = revisions.getLast().getOrDefault(
                compare.getKey(), KeyValue.getDefaultInstance());
        if (compare.getTarget() != CompareTarget.MOD) {
            throw new IllegalArgumentException("not supported: " + compare);
        }
        if (compare.getResult() == Compare.CompareResult.LESS) {
            return range(new KeyRange(compare.getKey(), compare.getRangeEnd()).request().build())
                    .getKvsList().stream()
                    .allMatch(one -> one.getModRevision() < compare.getModRevision());
        }
        return pair.getModRevision() == compare.getModRevision();
    }

    private void put(NavigableMap<ByteString, KeyValue> next, PutRequest request) {
        KeyValue before = next.get(request.getKey());
        next.put(request.getKey(), KeyValue.newBuilder().setKey(request.getKey())
                .setValue(request.getValue())
                .setLease(request.getLease())
                .setModRevision(revisions.size())
                .setCreateRevision(before == null ? revisions.size() : before.getCreateRevision())
                .setVersion(before == null ? 1 : before.getVersion() + 1).build());
    }
}
