package kv.store.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.store.schema.MetaRows;
import org.junit.jupiter.api.Test;

class LastCompactionTest {

    private long committedSequence = 10;
    private OptionalLong releasedSequence = OptionalLong.of(-1);

    /// A fake engine whose last compaction before the start was at revision 5.
    private final StorageEngine engine = (StorageEngine) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {StorageEngine.class},
            (proxy, method, given) -> switch (method.getName()) {
                case "get" -> MetaRows.revision(5);
                case "lastCommit" -> new CommitPoint(committedSequence, 1);
                default -> releasedSequence;
            });
    private final LastCompaction last = new LastCompaction(engine);

    @Test
    void theCompactionBeforeTheStartWaitsForTheEngine() {
        assertEquals(OptionalLong.of(-1), last.releasedRevision());
        releasedSequence = OptionalLong.of(10);
        assertEquals(OptionalLong.of(5), last.releasedRevision());
    }

    @Test
    void aCompactionIsReleasedWithItsLastCommit() {
        releasedSequence = OptionalLong.of(19);
        assertEquals(OptionalLong.of(5), last.releasedRevision());
        committedSequence = 20;
        last.onFinished(new CompactionPass.Summary(8, 0, OptionalInt.empty()));
        committedSequence = 25;
        assertEquals(OptionalLong.of(5), last.releasedRevision());
        releasedSequence = OptionalLong.of(20);
        assertEquals(OptionalLong.of(8), last.releasedRevision());
    }

    @Test
    void nothingIsKnownIfTheEngineCannotTell() {
        releasedSequence = OptionalLong.empty();
        assertEquals(OptionalLong.empty(), last.releasedRevision());
    }
}
