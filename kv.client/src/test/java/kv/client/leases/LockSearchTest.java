package kv.client.leases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;

class LockSearchTest implements KeySpace {

    private final MemoryKeys store = new MemoryKeys();
    private List<KeyRange> rights = List.of(KeyRange.prefix(ByteString.EMPTY));

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private LockSearch search() {
        return new LockSearch(this, () -> rights, ByteString.EMPTY);
    }

    private static List<String> names(LockSearch search) {
        List<String> names = new ArrayList<>();
        while (search.hasMore()) {
            search.nextNames().forEach(name -> names.add(name.toStringUtf8()));
        }
        return names;
    }

    private static List<String> places(LockQueueView lock) {
        return IntStream.range(0, lock.first().size())
                .mapToObj(at -> lock.role(at) + " " + lock.first().get(at).getKey().toStringUtf8())
                .toList();
    }

    @Test
    void findsEachNameOnceAndNoKeyThatOnlyLooksLikeALock() {
        store.put(IntStream.range(0, 6_000).mapToObj(i -> "rows/" + i + "=")
                .toArray(String[]::new));
        store.putLeased("a/1f", 0x1f).putLeased("a/20", 0x20).putLeased("other/1f", 0x20)
                .putLeased("signed/-1", -1).putLeased("unsigned/ffffffffffffffff", -1);

        assertEquals(List.of("a", "signed", "unsigned"), names(search()));
    }

    @Test
    void theOldestKeyHoldsTheLockEvenIfTheQueueIsCut() {
        store.putLeased("a/3", 3).putLeased("a/1", 1).putLeased("a/2", 2).putLeased("ab/4", 4);
        LockQueueView lock = search().queue(bytes("a"), 2).orElseThrow();

        assertEquals(List.of("HOLDER a/3", "WAITER a/1"), places(lock));
        assertEquals(3, lock.length());
        assertEquals(Optional.empty(), search().queue(bytes("free"), 2));
    }

    @Test
    void nobodyHoldsALockBehindAnOlderKeyBelowItsName() {
        store.put("a/settings=x").putLeased("a/inner/2", 2).putLeased("a/1", 1);

        assertEquals(List.of("FOREIGN a/settings", "FOREIGN a/inner/2", "WAITER a/1"),
                places(search().queue(bytes("a"), 0).orElseThrow()));
    }

    @Test
    void namesNoHolderOfAQueueThatTheUserMayReadOnlyInPart() {
        store.putLeased("a/1", 1).putLeased("b/1", 1).putLeased("b/2", 2).putLeased("c/1", 1);
        rights = List.of(KeyRange.prefix(bytes("a/")), KeyRange.key(bytes("b/2")));
        LockSearch search = search();

        assertEquals(List.of("a", "b"), names(search));
        assertEquals(Optional.empty(), search.queue(bytes("b"), 0));
        assertTrue(search.isNarrowed());
    }

    /// Checks rights, sorts by creation, and drops leases from a read of only keys, as etcd 3.7.
    @Override
    public RangeResponse range(RangeRequest request) {
        if (!new KeyRange(request.getKey(), request.getRangeEnd()).isCovered(rights)) {
            throw new KvException(ErrorCode.PERMISSION_DENIED);
        }
        RangeResponse all = store.range(request.toBuilder().setLimit(0).build());
        long limit = request.getLimit() == 0 ? Long.MAX_VALUE : request.getLimit();
        boolean byCreation = request.getSortTarget() == RangeRequest.SortTarget.CREATE;
        return all.toBuilder().clearKvs().setMore(all.getCount() > limit)
                .addAllKvs(all.getKvsList().stream()
                        .sorted(Comparator.comparingLong(
                                (KeyValue pair) -> byCreation ? pair.getCreateRevision() : 0))
                        .map(pair -> pair.toBuilder().clearLease().build()).limit(limit).toList())
                .build();
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        return store.txn(request);
    }
}
