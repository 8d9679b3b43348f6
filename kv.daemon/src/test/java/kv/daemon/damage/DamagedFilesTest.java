package kv.daemon.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.spi.storage.StorageException;
import kv.daemon.damage.DirectoryOrigin.WrittenDirectory;
import kv.server.StartException;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Cuts, flips or removes each file of a data directory in turn. The start must serve all keys, or
/// be refused with a next step and change nothing. There are two limits, which the manual states:
///
/// - With a saved key index, a start does not read the values. The first read of a damaged one
///   stops the member, and the next start is refused.
/// - After a crash, a log that has lost its end looks like one that was never longer. Keys that
///   were only there are missing.
///
/// `-Dkvd.seed` repeats a run.
class DamagedFilesTest {

    private static final int SAMPLE_SIZE = 1;
    /// The Maven profile `long` sets `kvd.damages` so high that every damage is tried.
    private static final int LONG_SAMPLE_SIZE = 20;
    private static final int FEW_BYTES = 20;
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private final long seed = Long.getLong("kvd.seed", new Random().nextLong());

    @TempDir
    Path temp;

    private enum Kind { REMOVE, CUT, FLIP }

    private record Damage(Path file, Kind kind, long offset, int bit) {

        void applyTo(Path directory) throws IOException {
            switch (kind) {
                case REMOVE -> Files.delete(directory.resolve(file));
                case CUT -> DataDirectories.truncate(directory.resolve(file), offset);
                case FLIP -> DataDirectories.flipBit(directory.resolve(file), offset, bit);
            }
        }
    }

    @TestFactory
    Stream<DynamicTest> aSample() throws IOException {
        return tests(SAMPLE_SIZE);
    }

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> eachFile() throws IOException {
        return tests(Integer.getInteger("kvd.damages", LONG_SAMPLE_SIZE));
    }

    /// @param limit the number of tests for each engine and each [DirectoryOrigin]
    private Stream<DynamicTest> tests(int limit) throws IOException {
        Random random = new Random(seed);
        List<DynamicTest> tests = new ArrayList<>();
        for (String engine : List.of("rocksdb", "mapdb")) {
            for (DirectoryOrigin past : DirectoryOrigin.values()) {
                WrittenDirectory written = past.write(temp.resolve(engine + past), engine);
                assertEquals(past == DirectoryOrigin.STOPPED,
                        Files.exists(DataDirectory.savedIndex(written.directory())));
                damages(written.directory(), random).stream().limit(limit).forEach(damage ->
                        tests.add(DynamicTest.dynamicTest(
                                engine + " " + past + " " + damage + " seed " + seed,
                                () -> assertTimeoutPreemptively(DEADLINE,
                                        () -> check(written, engine, past, damage)))));
            }
        }
        return tests.stream();
    }

    private static List<Damage> damages(Path directory, Random random) throws IOException {
        List<Damage> damages = new ArrayList<>();
        for (Path file : DataDirectories.files(directory)) {
            damages.add(new Damage(file, Kind.REMOVE, 0, 0));
            long used = DataDirectories.usedBytes(directory.resolve(file));
            if (used > 0) {
                Stream.of(0L, random.nextLong(used), Math.max(0, used - FEW_BYTES)).distinct()
                        .forEach(at -> damages.add(new Damage(file, Kind.CUT, at, 0)));
                Stream.of(0L, random.nextLong(used), used - 1).forEach(
                        at -> damages.add(new Damage(file, Kind.FLIP, at, random.nextInt(8))));
            }
        }
        Collections.shuffle(damages, random);
        return damages;
    }

    private void check(WrittenDirectory written, String engine, DirectoryOrigin past, Damage damage)
            throws IOException {
        Path place = Files.createTempDirectory(temp, "damaged");
        damage.applyTo(DataDirectories.copy(written.directory(), place));
        Map<Path, String> before = DataDirectories.checksums(place);
        try {
            List<String> served = serve(place, engine, past);
            boolean lostEnd = past == DirectoryOrigin.KILLED && damage.kind() == Kind.CUT
                    && damage.file().toString().endsWith(".wal");
            int due = lostEnd
                    ? Math.max(DirectoryOrigin.SYNCED_KEYS, served.size()) : written.keys().size();
            assertEquals(written.keys().subList(0, due), served);
        } catch (StartException refusal) {
            assertRefusedCleanly(refusal, before, place);
        } catch (KvException unread) {
            Map<Path, String> stopped = DataDirectories.checksums(place);
            assertTrue(stopped.containsKey(damage.file()));
            if (past == DirectoryOrigin.STOPPED) {
                assertRefusedCleanly(assertThrows(StartException.class,
                        () -> new LocalServer(place, engine).close()), stopped, place);
            }
        }
        DiskFiles.INSTANCE.deleteTree(place);
    }

    /// @throws KvException if the read has met damage, and the member has stopped
    private static List<String> serve(Path directory, String engine, DirectoryOrigin past) {
        try (LocalServer server = new LocalServer(directory, engine)) {
            try {
                return server.keys();
            } catch (KvException unread) {
                // A start reads no free page of MapDB, to which the replayed entries may go.
                assertTrue(past == DirectoryOrigin.STOPPED
                        || past == DirectoryOrigin.KILLED && engine.equals("mapdb"),
                        () -> server.failure().cause().toString());
                assertInstanceOf(StorageException.class, server.failure().cause());
                throw unread;
            }
        }
    }

    private static void assertRefusedCleanly(
            StartException refusal, Map<Path, String> before, Path directory) throws IOException {
        assertTrue(refusal.nextStep().isPresent(), refusal.getMessage());
        assertTrue(refusal.reason().contains(directory.toString()), refusal.getMessage());
        assertEquals(before, DataDirectories.checksums(directory), refusal.getMessage());
    }
}
