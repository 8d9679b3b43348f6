package kv.store.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.OptionalLong;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.store.schema.MetaRows;
import org.junit.jupiter.api.Test;

class ReleasedCompactionTest {

    private long committedSequence = 10;
    private OptionalLong releasedSequence = OptionalLong.of(-1);

    /// Its last compaction before the start was at revision 5.
    private final StorageEngine engine = (StorageEngine) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {StorageEngine.class},
            (_, method, _) -> switch (method.getName()) {
                case "get" -> MetaRows.revision(5);
                case "lastCommit" -> new CommitPoint(committedSequence, 1);
                default -> releasedSequence;
            });
    private final ReleasedCompaction released = new ReleasedCompaction(engine);

    @Test
    void theCompactionBeforeTheStartWaitsForTheEngine() {
        assertEquals(OptionalLong.of(-1), released.revision());
        releasedSequence = OptionalLong.of(10);
        assertEquals(OptionalLong.of(5), released.revision());
    }

    @Test
    void aCompactionIsReleasedWithItsLastCommit() {
        releasedSequence = OptionalLong.of(19);
        assertEquals(OptionalLong.of(5), released.revision());
        committedSequence = 20;
        released.onFinished(8);
        committedSequence = 25;
        assertEquals(OptionalLong.of(5), released.revision());
        releasedSequence = OptionalLong.of(20);
        assertEquals(OptionalLong.of(8), released.revision());
    }

    @Test
    void nothingIsKnownIfTheEngineCannotTell() {
        releasedSequence = OptionalLong.empty();
        assertEquals(OptionalLong.empty(), released.revision());
    }
}
