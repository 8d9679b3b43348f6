package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.member.consensus.RecoveredLog;
import kv.member.storage.IndexFile;
import kv.store.file.DataDirectory;
import kv.store.restore.SavedIndex;
import org.junit.jupiter.api.Test;

/// When a running member saves its key index.
class IndexSaverTest {

    private static final Path DATA = Path.of("/data");
    private static final Path FILE = DataDirectory.savedIndex(DATA);
    private static final int UNSAVED_BYTES = 200_000;
    private static final int VALUE_BYTES = UNSAVED_BYTES / 10;

    private SimulatedMember world;
    private int keys;

    private void start(long seed) throws Exception {
        world = new SimulatedMember(seed);
        world.saveIndexAfter(UNSAVED_BYTES);
        keys = 0;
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
        rest();
        assertFalse(world.disk().exists(FILE));
        put(6);
        rest();
        byte[] first = world.disk().bytes(FILE);
        put(6);
        rest();
        assertArrayEquals(first, world.disk().bytes(FILE));

        world.loseAndRestorePower();
        restart();
        assertArrayEquals(first, world.disk().bytes(FILE));
        put(6); // the rows from before the restart count too
        rest();
        assertTrue(read().later().rows() < 6);
    }

    @Test
    void afterACompactionHasPassedTheFile() throws Exception {
        start(2);
        put(12);
        rest();
        put(1);
        long revision = world.member().state().store().view().revision();
        service().compact(ClientCall.unlimited(),
                CompactionRequest.newBuilder().setRevision(revision).build(), new AwaitedReply<>());
        rest();
        assertEquals(revision, read().origin().orElseThrow().compactRevision());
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
        long usedBytes = Long.MAX_VALUE - world.disk().freeBytes(DATA);
        world.disk().capacityBytes(usedBytes + 3 * UNSAVED_BYTES);
        put(12);
        rest();
        assertFalse(world.disk().exists(FILE));
        world.disk().capacityBytes(Long.MAX_VALUE);
        rest();
        assertEquals(12, read().index().current().liveKeys());
    }

    private SavedIndex read() throws IOException {
        RecoveredLog log = world.member().state().recoveredLog();
        return new IndexFile(world.disk(), DATA, world.member().state().engines())
                .read(log, SimulatedMember.memory().plan()).orElseThrow();
    }

    private KvService service() {
        return world.member().services().unchecked().find(KvService.class).orElseThrow();
    }

    private void put(int count) {
        for (int i = 0; i < count; i++) {
            service().put(ClientCall.unlimited(), PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key" + keys++))
                    .setValue(ByteString.copyFrom(new byte[VALUE_BYTES])).build(),
                    new AwaitedReply<>());
            while (world.member().state().store().view().keyCount() < keys) {
                world.turn();
            }
        }
    }

    /// Outlasts every pause of the saver.
    private void rest() {
        for (int turn = 1; turn <= 1_000; turn++) {
            world.turn();
            world.rest(turn % 250 == 0 ? TimeUnit.MINUTES.toNanos(2) : 0);
        }
    }
}
