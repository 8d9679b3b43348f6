package kv.store.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.bolt.EngineLoader;
import kv.store.schema.LeaseRow;
import org.junit.jupiter.api.Test;

class RowsWithoutCheckpointsTest {

    @Test
    void theScanOfASnapshotForAMemberGivesALeaseItsFullTime() {
        try (var engine = new HeapEngine(HeapState.EMPTY)) {
            var loader = new EngineLoader(engine);
            loader.row(Table.LEASE, LeaseRow.key(7), new LeaseRow(7, 600, 30).encode());
            loader.finish(new EngineLoader.Contents(Set.of(), List.of(), 1));

            List<LeaseRow> sent = new ArrayList<>();
            new RowsWithoutCheckpoints(engine).scanBriefly(Table.LEASE, new byte[0], null,
                    (key, keySize, value, valueSize) ->
                            sent.add(LeaseRow.decode(Arrays.copyOf(value, valueSize))));
            assertEquals(List.of(new LeaseRow(7, 600, 0)), sent);
        }
    }
}
