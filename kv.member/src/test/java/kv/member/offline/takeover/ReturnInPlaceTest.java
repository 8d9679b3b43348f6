package kv.member.offline.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import kv.store.file.DataDirectory;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The steps only move files, so each file contains a few words about its role.
class ReturnInPlaceTest {

    private static final FileAccess DISK = CrashingFiles.never();
    private static final String AT = "0000000000000009-0000000000000002";
    private static final String FIRST = "0000000000000000-0000000000000000.wal";
    private static final String SECOND = "0000000000000001-0000000000000005.wal";

    @TempDir
    Path temp;

    private static void write(Path root, String... namesAndTexts) throws IOException {
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            Path file = root.resolve(namesAndTexts[i]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, namesAndTexts[i + 1]);
        }
    }

    private static void writeKvdFiles(Path machine, String log) throws IOException {
        write(machine.resolve("data"), "member/storage-engine", "heap\nheap." + AT,
                "member/heap/a", "old engine", "member/heap." + AT + "/a", "engine",
                "member/keys.index", "index", "member/snap/" + AT + ".snap.db", "snapshot",
                "member/revision.times", "times",
                "member/snap/backup.db", "operator's", "member/heap.copy/a", "operator's",
                "etcd-original/member/snap/db", "original", "etcd-original.1/a", "earlier");
        write(machine.resolve(log), FIRST, "kvd's log", SECOND, "kvd's log");
        EtcdGuard.write(DISK, machine.resolve("data"));
    }

    private static void export(Path directory) throws IOException {
        write(directory.resolve("member"), "snap/db", "database", "snap/" + AT + ".snap", "members",
                "wal/" + FIRST, "etcd's log");
    }

    private static void writeEtcdFiles(Path machine, String log) throws IOException {
        write(machine.resolve("data"), "member/snap/db", "database",
                "member/snap/" + AT + ".snap", "members",
                "member/snap/backup.db", "operator's", "member/heap.copy/a", "operator's",
                "etcd-original.2/member/snap/db", "original", "etcd-original.1/a", "earlier");
        write(machine.resolve(log), FIRST, "etcd's log");
    }

    /// Runs what the command would run, in whichever state it finds the directory.
    private static void returnToEtcd(FileAccess files, Path machine, String log)
            throws IOException {
        Path data = machine.resolve("data");
        try (DataDirectory directory = DataDirectory.open(DISK, data)) {
            var back = new ReturnInPlace(files, directory);
            if (!ReturnInPlace.isUnfinished(files, data) && directory.engine().isPresent()) {
                back.begin(WalDirectory.of(files, machine.resolve(log)), ReturnInPlaceTest::export);
            }
            back.finish();
        }
    }

    /// The files that kvd or etcd would read: all but the staging directory and the lock.
    private static Map<String, Integer> state(Path machine) throws IOException {
        Map<String, Integer> tree = new TreeMap<>(GoldenMember.tree(machine));
        tree.keySet().removeIf(name -> name.contains("returning") || name.equals("data/lock"));
        return tree;
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/member/wal", "other-disk"})
    void afterACrashAtMostOneProgramStartsAndItHasAllItsFiles(String log) throws IOException {
        writeEtcdFiles(temp.resolve("expected"), log);
        Map<String, Integer> ofEtcd = GoldenMember.tree(temp.resolve("expected"));
        int unfinished = 0;
        boolean crashed = true;
        for (int operations = 1; crashed; operations++) {
            Path machine = temp.resolve("crash" + operations);
            Path data = machine.resolve("data");
            writeKvdFiles(machine, log);
            Map<String, Integer> ofKvd = state(machine);
            try {
                returnToEtcd(new CrashingFiles(operations), machine, log);
                crashed = false;
            } catch (CrashingFiles.Crash expected) {
                crashed = true;
            }
            boolean guarded = EtcdGuard.isGuard(DISK, EtcdGuard.path(data));
            if (ReturnInPlace.isUnfinished(DISK, data)) {
                unfinished++;
                assertTrue(guarded);
                assertKvdRefuses(data);
            } else {
                assertEquals(guarded ? ofKvd : ofEtcd, state(machine));
            }

            returnToEtcd(DISK, machine, log);

            assertEquals(ofEtcd, GoldenMember.tree(machine));
        }
        assertTrue(unfinished > 10, "only " + unfinished + " crashes between the two programs");
    }

    private static void assertKvdRefuses(Path data) {
        try (DataDirectory directory = DataDirectory.open(DISK, data)) {
            assertTrue(assertThrows(StoreRefusal.class, () -> ReturnToEtcd.refuse(DISK, directory))
                    .nextStep().contains("kvd migrate --in-place"));
        }
    }

    @Test
    void guardsADirectoryOfAnEarlierReleaseBeforeItDeletesAnything() throws IOException {
        Path data = temp.resolve("data");
        writeKvdFiles(temp, "log");
        Files.delete(EtcdGuard.path(data));
        try (DataDirectory directory = DataDirectory.open(DISK, data)) {
            new ReturnInPlace(DISK, directory)
                    .begin(WalDirectory.of(DISK, temp.resolve("log")), ReturnInPlaceTest::export);
        }
        assertTrue(EtcdGuard.isGuard(DISK, EtcdGuard.path(data)));
    }

    @Test
    void keepsFilesOfTheOperatorInItsWorkingDirectory() throws IOException {
        writeKvdFiles(temp, "log");
        write(temp, "data/member/returning/notes", "operator's");
        assertThrows(StoreRefusal.class, () -> returnToEtcd(DISK, temp, "log"));
        assertTrue(Files.exists(temp.resolve("data/member/returning/notes")));
        assertFalse(ReturnInPlace.isUnfinished(DISK, temp.resolve("data")));
    }
}
