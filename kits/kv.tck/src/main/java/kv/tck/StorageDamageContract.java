package kv.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageSnapshot;
import org.junit.jupiter.api.Test;

/// Tests an engine with damaged files. It must report the damage with the file name, and never
/// return damaged data.
public abstract class StorageDamageContract extends StoragePowerContract {

    /// The default number of flips in each part of the files.
    static final int AIMED_FLIPS = 64;

    private static final int FLIPS = Integer.getInteger("kvd.tck.flips", 8);
    private static final int BATCHES = 60;
    private static final int FEW_BYTES = 100;

    /// Called by subclasses, which define the provider.
    protected StorageDamageContract() {
    }

    @Test
    void findsAFlippedBitAndNamesTheFile() throws IOException {
        if (!declares(Capability.DURABLE)) {
            return; // the engine has no files
        }
        long seed = seed();
        Path whole = folder("whole");
        CommitPoint last = fill(whole, seed);
        Random random = new Random(seed);
        int found = 0;
        for (int flip = 0; flip < FLIPS; flip++) {
            Path copy = copy(whole, scratch.resolve("flip" + flip));
            // Alternates between the largest file, which contains the rows, and any other.
            List<Path> files = files(copy);
            Path file = flip % 2 == 0 ? files.getLast() : files.get(random.nextInt(files.size()));
            String place = repeat(seed) + flipABit(file, random);
            try {
                assertReadsOrRefuses(copy, seed);
                found += damageFound(copy, file, last, seed) ? 1 : 0;
            } catch (AssertionError e) {
                throw new AssertionError(place + e.getMessage(), e);
            }
        }
        assertTrue(found >= FLIPS / 2, repeat(seed) + found + " of " + FLIPS + " were found");
    }

    @Test
    void returnsNoDamagedKeyIndexOrCommitPoint() throws IOException {
        if (declares(Capability.DURABLE)) {
            damageEachPart(seed(), Integer.getInteger("kvd.tck.aimed", AIMED_FLIPS));
        }
    }

    @Test
    void refusesADirectoryThatAnotherProgramWrote() throws IOException {
        if (!declares(Capability.DURABLE)) {
            return; // the engine does not use its directory
        }
        Path foreign = written(folder("foreign"));
        for (Path file : files(foreign)) {
            Files.writeString(file, "a file of somebody else\n");
        }
        StorageException refused = assertThrows(StorageException.class,
                () -> provider().open(foreign, smallOptions()).close());
        assertTrue(refused.getMessage().contains(foreign.toString()), refused.getMessage());
        for (Path file : files(foreign)) {
            if (file.getFileName().toString().matches(".*\\d")) {
                assertEquals("a file of somebody else\n", Files.readString(file));
            }
        }
    }

    @Test
    void refusesADirectoryThatIsOpen() throws IOException {
        if (!declares(Capability.DURABLE)) {
            return; // the engine has no files to share
        }
        Path directory = folder("busy");
        try (StorageEngine first = provider().open(directory, smallOptions())) {
            StorageException refused = assertThrows(StorageException.class,
                    () -> provider().open(directory, smallOptions()).close(),
                    "a directory that is open must be refused");
            assertTrue(refused.getMessage().contains("in use"),
                    "the message must say 'in use': " + refused.getMessage());
            first.commit(RecordedBatch.after(first.lastCommit()));
        }
    }

    @Test
    void showsItsRowsReadOnlyAndAcceptsNoChange() throws IOException {
        Path directory = folder("read");
        assertEquals(CommitPoint.NONE,
                readOnly(directory, new Workload(1)).orElse(CommitPoint.NONE));
        CommitPoint last = fill(directory, 1);
        Map<Path, String> before = DirectoryState.of(directory);
        try (StorageEngine engine =
                provider().openReadOnly(directory, smallOptions()).orElse(null)) {
            if (engine == null) {
                return; // the method is optional
            }
            boolean durable = declares(Capability.DURABLE);
            CommitPoint point = durable ? last : CommitPoint.NONE;
            assertEquals(point, engine.lastCommit());
            assertThrows(IllegalStateException.class,
                    () -> engine.commit(RecordedBatch.after(point)));
            assertThrows(IllegalStateException.class, engine::defragment);
            assertEquals(point, engine.sync());
            try (StorageSnapshot snapshot = engine.snapshot()) {
                new Workload(1).first(point.sequence()).assertShownBy(snapshot);
            }
        } finally {
            assertEquals(before, DirectoryState.of(directory), "written while read-only");
        }
    }

    @Test
    void verifiesInStepsUntilItIsDoneOrToldToEnd() throws IOException {
        Path directory = written(folder("steps"));
        try (StorageEngine engine = provider().open(directory, smallOptions())) {
            List<Long> steps = new ArrayList<>();
            Set<Long> totals = new HashSet<>();
            engine.verify((done, total) -> {
                totals.add(total);
                return steps.add(done);
            });
            assertEquals(steps.stream().sorted().toList(), steps);
            assertEquals(Set.of(steps.getLast()), totals);
            assertTrue(steps.getLast() > 0);

            steps.clear();
            engine.verify((done, total) -> !steps.add(done));
            assertEquals(1, steps.size());
        }
    }

    void damageEachPart(long seed, int flips) throws IOException {
        Random random = new Random(seed);
        RecognizableRows rows = new RecognizableRows(random);
        Path whole = folder("marked");
        FileRegions parts = write(rows, whole);
        Path copy = scratch.resolve("damaged");
        // An engine that refuses every copy would pass all that follows.
        readings(copy(whole, copy), rows, 0).forEach(Runnable::run);
        int turn = random.nextInt(Short.MAX_VALUE);
        for (FileRegions.Region part : FileRegions.Region.values()) {
            for (FileRegions.BitFlip flip : parts.chooseFlips(part, flips, random)) {
                delete(copy);
                Path file = copy(whole, copy).resolve(flip.file());
                byte[] bytes = Files.readAllBytes(file);
                bytes[flip.position()] ^= (byte) (1 << flip.bit());
                Files.write(file, bytes, StandardOpenOption.WRITE);
                try {
                    assertShowsOrNames(copy, file, rows, turn++);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError(repeat(seed) + "bit " + flip.bit() + " of byte "
                            + flip.position() + " in " + flip.file() + " (" + part + ") is flipped."
                            + " Expected the right data or a StorageException that names the file,"
                            + " but: " + (e instanceof AssertionError ? e.getMessage() : e), e);
                }
            }
        }
    }

    private FileRegions write(RecognizableRows rows, Path directory) throws IOException {
        try (StorageEngine engine = provider().open(directory, smallOptions())) {
            rows.write(engine, RecognizableRows.LAST_COMMIT.sequence() - 1);
        }
        Map<Path, byte[]> before = new HashMap<>();
        for (Path file : files(directory)) {
            before.put(file, Files.readAllBytes(file));
        }
        try (StorageEngine engine = provider().open(directory, smallOptions())) {
            rows.write(engine, RecognizableRows.LAST_COMMIT.sequence());
        }
        FileRegions parts = new FileRegions(rows);
        for (Path file : files(directory)) {
            parts.add(directory.relativize(file), Files.readAllBytes(file),
                    before.getOrDefault(file, new byte[0]));
        }
        return parts;
    }

    private void assertShowsOrNames(Path directory, Path file, RecognizableRows rows, int turn) {
        for (Runnable reading : readings(directory, rows, turn)) {
            try {
                reading.run();
            } catch (StorageException e) {
                assertTrue(e.getMessage().contains(directory.toString()) && names(e, file),
                        e.getMessage());
            }
        }
    }

    /// The checks of all rows: read-only if the provider can do that, and then as usual.
    private List<Runnable> readings(Path directory, RecognizableRows rows, int turn) {
        Consumer<StorageEngine> check = engine -> {
            try (engine) {
                ReadCheck.assertShows(engine, rows, turn);
            }
        };
        return List.of(() -> provider().openReadOnly(directory, smallOptions()).ifPresent(check),
                () -> check.accept(provider().open(directory, smallOptions())));
    }

    /// Fails if an engine that is opened read-only shows damaged rows or writes.
    private void assertReadsOrRefuses(Path directory, long seed) {
        try {
            readOnly(directory, new Workload(seed));
        } catch (StorageException e) {
            assertTrue(e.getMessage().contains(directory.toString()), e.getMessage());
        }
    }

    private CommitPoint fill(Path directory, long seed) {
        try (StorageEngine engine = provider().open(directory, smallOptions())) {
            Workload workload = new Workload(seed);
            for (int i = 0; i < BATCHES; i++) {
                engine.commit(workload.after(engine.lastCommit()));
            }
            engine.sync();
            // Deletes the engine's own logs, with which it could repair the damage.
            engine.defragment();
            return engine.lastCommit();
        }
    }

    private Path written(Path directory) {
        fill(directory, 1);
        return directory;
    }

    /// Whether the engine reports the damage with the file name. If not, fails unless all rows are
    /// correct.
    private boolean damageFound(Path directory, Path file, CommitPoint last, long seed) {
        try (StorageEngine engine = provider().open(directory, smallOptions())) {
            assertEquals(last, engine.lastCommit());
            new Workload(seed).first(last.sequence()).assertShownBy(engine);
            engine.verify((done, total) -> true);
            return false;
        } catch (StorageException e) {
            assertTrue(e.getMessage().contains(directory.toString()), e.getMessage());
            assertTrue(names(e, file), e.getMessage());
            return true;
        }
    }

    /// Whether an error message names the file. A very small file may only contain the name of
    /// another file, which is then reported as missing.
    private static boolean names(Throwable e, Path file) {
        return file.toFile().length() < FEW_BYTES
                || Stream.iterate(e, cause -> cause != null, Throwable::getCause)
                        .map(cause -> String.valueOf(cause.getMessage()))
                        .anyMatch(message -> message.contains(file.getFileName().toString()));
    }

    /// Flips a bit of a byte that is not zero, because zeros may belong to unused parts of the
    /// file.
    private static String flipABit(Path file, Random random) throws IOException {
        try (FileChannel channel = FileChannel.open(file,
                StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            long at;
            do {
                at = random.nextLong(channel.size());
                channel.read(one.clear(), at);
            } while (one.get(0) == 0);
            one.put(0, (byte) (one.get(0) ^ 1 << random.nextInt(8)));
            channel.write(one.rewind(), at);
            return file + " at " + at + ": ";
        }
    }

    private static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> entries = Files.walk(from)) {
            for (Path entry : entries.toList()) {
                Files.copy(entry, to.resolve(from.relativize(entry)));
            }
        }
        return to;
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> entries = Files.walk(directory)) {
            for (Path entry : entries.toList().reversed()) {
                Files.delete(entry);
            }
        }
    }

    /// The files that are not empty, also those in folders, the largest one last.
    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
                    .sorted().sorted(Comparator.comparing(file -> file.toFile().length())).toList();
        }
    }
}
