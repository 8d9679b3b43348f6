package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.auth.AuthState;
import kv.store.bolt.EngineLoader;
import kv.store.range.InconsistentStore;
import kv.store.range.Interval;
import kv.store.range.RangeResult;
import kv.store.rows.TableRows;
import kv.store.schema.AuthRows;
import kv.store.schema.InvalidRow;
import kv.store.schema.LeaseRow;
import kv.store.schema.RevisionKey;
import kv.store.watch.event.EventFilter;
import kv.store.watch.event.EventsResponse;
import kv.store.watch.event.HistoryScan;
import kv.store.watch.event.KeySet;
import kv.store.watch.event.Selection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a store with rows that the tools refuse, but that release 0.9.0 has loaded.
class InvalidStoredRowsTest {

    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final KeyValue PAIR = KeyValue.newBuilder().setKey(KEY).setCreateRevision(2)
            .setModRevision(2).setVersion(1).setValue(ByteString.copyFromUtf8("v")).build();
    private static final String INVALID_VALUE = "0a016b1002180220012e0176";

    private final HeapEngine engine = new HeapEngine(HeapState.EMPTY);
    private MvccStore store;
    private long index = 1;

    /// Loads the rows as a member does that receives a snapshot, and builds the key index.
    private void open(String keyRow) {
        var loader = new EngineLoader(engine);
        loader.row(Table.AUTH_ROLES, AuthRows.key("role"), new byte[] {0x0e});
        loader.row(Table.AUTH_USERS, AuthRows.key("ann"), new byte[] {0x0e});
        loader.row(Table.LEASE, LeaseRow.key(7), HexFormat.of().parseHex("0e07163c"));
        loader.row(Table.KEY, RevisionKey.of(2, 0), HexFormat.of().parseHex(keyRow));
        loader.finish(new EngineLoader.Contents(Set.of(), List.of(), index));
        store = MvccStore.open(engine, MvccOptions.defaults(), Headers.REVISION_ONLY);
    }

    private <T> T apply(Function<WriteTxn, T> entry) {
        WriteTxn txn = store.begin(++index, 1);
        T result = entry.apply(txn);
        txn.end();
        store.publish();
        store.seal();
        boolean busy = true;
        while (busy) {
            busy = store.compactSlice() | store.committer().doWork(() -> index) > 0;
        }
        return result;
    }

    private List<Event> history() {
        KeySet keys = KeySet.of(List.of(Interval.of(KEY, ByteString.EMPTY)));
        var found = (HistoryScan.Found) new HistoryScan(store.view().reads(),
                new EventFilter(keys, keys, true, true), 2, 1 << 20).run(Long.MAX_VALUE);
        int[] events = IntStream.range(0, found.batch().size()).toArray();
        return EventsResponse.of(new byte[0], 1, false, new Selection(
                found.batch(), events, found.prevs(), 0, events.length)).decode().getEventsList();
    }

    /// The last two rows are valid: one begins with its value, and one has two keys.
    @ParameterizedTest
    @ValueSource(strings = {INVALID_VALUE, "0e016b1002180220012a0176", "2a01760a016b100218022001",
        "0a01781002180220012a01760a016b"})
    void aKeyIsReadWatchedAndReplaced(String row) {
        open(row);

        assertEquals(List.of(PAIR), store.view().range(RangeRequest.newBuilder().setKey(KEY)
                .build()).encode(null).decode().getKvsList());
        assertTrue(Compares.holds(Compare.newBuilder().setKey(KEY).setValue(PAIR.getValue())
                .setTarget(Compare.CompareTarget.VALUE).build(), store.view().reads()));
        assertEquals(PAIR, apply(txn -> txn.put(PutRequest.newBuilder().setKey(KEY)
                .setPrevKv(true).setIgnoreValue(true).build())).getPrevKv());
        assertEquals(List.of(Event.newBuilder().setKv(PAIR).build(), Event.newBuilder()
                .setKv(PAIR.toBuilder().setModRevision(3).setVersion(2)).setPrevKv(PAIR).build()),
                history());

        apply(txn -> txn.compact(3));
        assertFalse(invalidTables().contains(Table.KEY));
    }

    private List<Table> invalidTables() {
        List<Table> tables = new ArrayList<>();
        InvalidRow.findAll(engine, row -> tables.add(row.table()));
        return tables;
    }

    @Test
    void aRowWithoutAKeyIsNoEventOfAnyKey() {
        open("7a016b1002180220012a0176");

        assertEquals(List.of(), history());
    }

    @Test
    void aUserAndARoleHaveNoRightsAndCanBeDeleted() {
        open(INVALID_VALUE);
        AuthState users = AuthState.of(TableRows.load(engine));
        assertEquals(0, users.role("role").orElseThrow().getKeyPermissionCount());
        assertTrue(users.account("ann").isPresent());

        apply(txn -> {
            txn.userEdits().deleteRole("role");
            txn.userEdits().deleteUser("ann");
            return txn;
        });

        assertEquals(List.of(Table.KEY, Table.LEASE), invalidTables());
    }

    @Test
    void aRowThatNoStoreHasAcceptedIsDamageOfThisMember() {
        assertTrue(assertThrows(InconsistentStore.class,
                () -> RangeResult.message(Slice.of(new byte[] {0x0a, 5}))).damage());
    }
}
