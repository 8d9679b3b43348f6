package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.member.consensus.RecoveredLog;
import kv.member.loop.Wakeup;
import kv.member.storage.IndexFile;
import kv.member.storage.KeyIndexSaver;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.MvccStore;
import kv.store.restore.SavedIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when a running member saves its key index.
class KeyIndexSaverTest {

    private static final Path DATA = Path.of("/data");
    private static final Path FILE = DataDirectory.savedIndex(DATA);
    private static final Path UNFINISHED_FILE = DataDirectory.unfinishedIndex(DATA);
    private static final int UNSAVED_BYTES = 200_000;
    private static final int VALUE_BYTES = UNSAVED_BYTES / 10;

    private SimulatedMember world;
    private int keyCount;

    private void start(long seed) throws Exception {
        world = new SimulatedMember(seed);
        world.saveIndexAfter(UNSAVED_BYTES);
        keyCount = 0;
        restart();
    }

    private void restart() throws Exception {
        world.start();
        world.awaitReady();
    }

    @Test
    void onlyWhenAStartWouldReadMuch() throws Exception {
        start(1);
        put(5);
        outlastSaverPauses();
        assertFalse(world.disk().exists(FILE));
        put(6);
        outlastSaverPauses();
        byte[] first = world.disk().bytes(FILE);
        put(6);
        outlastSaverPauses();
        assertArrayEquals(first, world.disk().bytes(FILE));

        world.loseAndRestorePower();
        restart();
        assertArrayEquals(first, world.disk().bytes(FILE));
        put(6); // the rows from before the restart count too
        outlastSaverPauses();
        assertTrue(read().later().rows() < 6);
    }

    @Test
    void afterACompactionHasPassedTheFile() throws Exception {
        start(2);
        put(12);
        outlastSaverPauses();
        put(1);
        long revision = compact(0);
        outlastSaverPauses();
        assertEquals(revision, read().origin().compactRevision());
    }

    @Test
    void beforeTheNextCompactionOfKubernetesPassesTheFile() throws Exception {
        start(2);
        put(12);
        outlastSaverPauses();
        put(2);
        compact(10);
        outlastSaverPauses();
        assertEquals(store().view().revision(), read().origin().revision());
    }

    /// A power failure keeps unsynced commits by chance, so one seed would prove little.
    @Test
    void notAheadOfWhatTheEngineHasSynced() throws Exception {
        for (int seed = 0; seed < 8; seed++) {
            start(seed);
            while (!world.disk().exists(FILE)) {
                put(1);
            }
            world.loseAndRestorePower();
            world.start();
            assertTrue(read().revision() > 10);
        }
    }

    @Test
    void notOnANearlyFullDiskButWhenThereIsRoomAgain() throws Exception {
        start(3);
        leaveFree(3 * UNSAVED_BYTES);
        put(12);
        outlastSaverPauses();
        assertFalse(world.disk().exists(FILE));
        world.disk().capacityBytes(Long.MAX_VALUE);
        outlastSaverPauses();
        assertEquals(12, read().index().current().liveKeys());
    }

    @Test
    void betweenCompactionsAtTheNewestRevisionEvery30Seconds() throws Exception {
        start(4);
        put(12);
        for (int round = 0; round < 5; round++) {
            put(1);
            long endNs = world.nowNs() + TimeUnit.SECONDS.toNanos(30);
            long revision = compact(0);
            while (world.nowNs() < endNs) {
                world.turn();
            }
            assertEquals(revision, read().origin().compactRevision());
        }
    }

    /// With a heap of 1 MB, the keys need more memory than the data share.
    @ParameterizedTest
    @CsvSource({"1024, 0, false", "1024, 1, true", "1, 1, false"})
    void givesWayToACompactionThatPassesItOrMustFreeMemory(long heapMegabytes, int age,
            boolean finished) throws Exception {
        startWithoutSaver();
        put(32, VALUE_BYTES, 0);
        outlastSaverPauses();
        world.loseAndRestorePower();
        world.start(new MemberMemory(new MemoryPlan(2L << 30, heapMegabytes << 20, 1)));
        world.awaitReady();
        outlastSaverPauses();
        IndexFile file = openedFile(beforeOpeningNext(() -> {
            if (age == 0) {
                put(1);
            }
            compact(age);
        }));
        var saver = new KeyIndexSaver(new KeyIndexSaver.Dependencies(
                file, store(), store()::sizeBytes, Runnable::run, Wakeup.NONE), UNSAVED_BYTES);
        saver.doWork(world.nowNs()); // begins
        saver.doWork(world.nowNs()); // writes
        assertTrue(store().view().compactRevision() > 0);
        assertEquals(finished, world.disk().exists(UNFINISHED_FILE));

        for (int turn = 0; turn < 1_000; turn++) {
            world.turn();
            world.rest(turn == 250 ? TimeUnit.MINUTES.toNanos(2) : 0);
            saver.doWork(world.nowNs());
        }
        assertEquals(keyCount, read().index().current().liveKeys());
    }

    @Test
    void afterAPauseIfACompactionHasPassedTheWriting() throws Exception {
        startWithoutSaver();
        put(32, VALUE_BYTES, 0);
        outlastSaverPauses();
        IndexFile file = openedFile(beforeOpeningNext(() -> {
            put(1);
            compact(0);
        }));
        var saver = new KeyIndexSaver(new KeyIndexSaver.Dependencies(
                file, store(), store()::sizeBytes, Runnable::run, Wakeup.NONE), UNSAVED_BYTES);
        long secondNs = TimeUnit.SECONDS.toNanos(1);
        saver.doWork(0); // begins
        saver.doWork(0); // writes
        saver.doWork(secondNs); // discards
        outlastSaverPauses();

        assertEquals(0, saver.doWork(32 * secondNs));
        assertEquals(1, saver.doWork(saver.nextDeadlineNs()));
    }

    /// A disk that runs a task once, just before the unfinished index file is opened.
    private FileAccess beforeOpeningNext(Runnable task) {
        AtomicReference<Runnable> once = new AtomicReference<>(task);
        return (FileAccess) Proxy.newProxyInstance(FileAccess.class.getClassLoader(),
                new Class<?>[] {FileAccess.class}, (_, method, arguments) -> {
                    if (method.getName().equals("open") && UNFINISHED_FILE.equals(arguments[0])) {
                        once.getAndSet(() -> { }).run();
                    }
                    return method.invoke(world.disk(), arguments);
                });
    }

    @Test
    void inTheRoomOfAUselessFile() throws Exception {
        start(5);
        put(12, VALUE_BYTES, 0);
        outlastSaverPauses();
        put(1, 0, 0);
        leaveFree(4 * UNSAVED_BYTES + store().footprint().usedBytes()
                - world.disk().bytes(FILE).length / 2);
        long revision = compact(0);
        outlastSaverPauses();
        assertEquals(revision, read().origin().compactRevision());
    }

    @Test
    void inTheRoomOfAUselessFileAtAStop() throws Exception {
        startWithoutSaver();
        put(17, VALUE_BYTES, 1 << 20);
        outlastSaverPauses();
        IndexFile file = openedFile(world.disk());
        file.save(store());
        put(1);
        long revision = compact(0);
        outlastSaverPauses();
        leaveFree(world.disk().bytes(FILE).length / 2);
        file.save(store());
        assertEquals(revision, read().origin().compactRevision());
    }

    private void startWithoutSaver() throws Exception {
        world = new SimulatedMember(6);
        restart();
    }

    private void leaveFree(long freeBytes) throws IOException {
        world.disk().capacityBytes(Long.MAX_VALUE - world.disk().freeBytes(DATA) + freeBytes);
    }

    private IndexFile openedFile(FileAccess files) {
        var file = new IndexFile(files, DATA, world.member().state().engines());
        file.read(world.member().state().recoveredLog(), SimulatedMember.memory().plan());
        return file;
    }

    private MvccStore store() {
        return world.member().state().store();
    }

    /// Compacts `age` revisions behind the newest, waits until the compaction is published, and
    /// returns its revision.
    private long compact(int age) {
        long revision = store().view().revision() - age;
        service().compact(ClientCall.unlimited(),
                CompactionRequest.newBuilder().setRevision(revision).build(), new AwaitedReply<>());
        await(() -> store().view().compactRevision() == revision);
        return revision;
    }

    private void await(BooleanSupplier condition) {
        for (int turn = 0; !condition.getAsBoolean(); turn++) {
            assertTrue(turn < 10_000, "the request is not applied");
            world.turn();
        }
    }

    private SavedIndex read() throws IOException {
        RecoveredLog log = world.member().state().recoveredLog();
        return new IndexFile(world.disk(), DATA, world.member().state().engines())
                .read(log, SimulatedMember.memory().plan()).orElseThrow();
    }

    private KvService service() {
        return world.services().find(KvService.class).orElseThrow();
    }

    private void put(int count) {
        put(count, 0, VALUE_BYTES);
    }

    private void put(int count, int paddingBytes, int valueBytes) {
        for (int i = 0; i < count; i++) {
            service().put(ClientCall.unlimited(), PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key" + keyCount++ + "x".repeat(paddingBytes)))
                    .setValue(ByteString.copyFrom(new byte[valueBytes])).build(),
                    new AwaitedReply<>());
            await(() -> store().view().keyCount() == keyCount);
        }
    }

    /// Runs the member for longer than any pause of the index saver.
    private void outlastSaverPauses() {
        for (int turn = 1; turn <= 1_000; turn++) {
            world.turn();
            world.rest(turn % 250 == 0 ? TimeUnit.MINUTES.toNanos(2) : 0);
        }
    }
}
