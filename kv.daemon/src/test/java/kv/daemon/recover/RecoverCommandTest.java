package kv.daemon.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.ToolFixtures;
import kv.daemon.backup.CommandErrors;
import kv.daemon.backup.Providers;
import kv.daemon.damage.LocalServer;
import kv.member.config.PluginConfig;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.testing.Polling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Recovers one of two voters, and judges the result by a server that starts on it.
class RecoverCommandTest {

    private static final String ENGINE = "rocksdb";
    private static final String PEER_URL = "http://127.0.0.1:0";

    @TempDir
    Path temp;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private FileAccess files = DiskFiles.INSTANCE;
    private Path survivor;
    private Path target;
    private ResponseHeader oldHeader;
    private List<String> oldKeys;

    private record Plugins() implements Providers {

        @Override
        public StorageProvider storage(String engine, PluginConfig plugins) {
            return ToolFixtures.engine(engine);
        }

        @Override
        public ClientProvider client() {
            throw new AssertionError("a recovery needs no client");
        }
    }

    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @BeforeEach
    void loseTheQuorum() {
        survivor = temp.resolve("old");
        target = temp.resolve("new");
        try (LocalServer server = new LocalServer(survivor, ENGINE)) {
            server.put("small", new byte[1]);
            server.put("large", new byte[1 << 20]);
            oldHeader = read(server, 0);
            oldKeys = server.keys();
            var lost = MemberAddRequest.newBuilder().addPeerURLs("http://localhost:0").build();
            LocalServer.<MemberAddResponse>await(reply -> server.service(ClusterService.class)
                    .memberAdd(ClientCall.unlimited(), lost, reply));
        }
    }

    @Test
    void keepsWhatAForcedStartKeepsAndChangesNoOriginalFile() throws IOException {
        appendUncommitted(InternalRaftRequest.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("undecided"))));
        Map<String, Integer> before = ToolFixtures.fileHashes(survivor);
        assertRecovers("revision 4, bumped to 1004", "--bump-revision", 1000);
        assertEquals(before, ToolFixtures.fileHashes(survivor));

        try (LocalServer recovered = new LocalServer(target, ENGINE);
                LocalServer forced = new LocalServer(
                        LocalServer.flags(survivor, ENGINE).flag("force-new-cluster", true))) {
            assertEquals(forced.keys(), recovered.keys());
            assertEquals(1004, read(recovered, 0).getRevision());
            assertCompacted(recovered, 1003);
            assertNotEquals(oldHeader.getClusterId(), read(recovered, 0).getClusterId());
            assertRefuses("is used by another process");
        }
    }

    @Test
    void aLaterRecoveryRepeatsNoRevisionAndNoId() {
        ResponseHeader first = recoverAndWrite(oldHeader);
        target = temp.resolve("from-the-same-data");
        ResponseHeader second = recoverAndWrite(first);
        survivor = target;
        target = temp.resolve("from-the-recovered-data");
        ResponseHeader third = recoverAndWrite(second);
        survivor = temp.resolve("old");
        target = temp.resolve("from-the-oldest-data");
        recoverAndWrite(third);
    }

    @Test
    void aRevisionAheadOfTheClockIsStillRaised() {
        assertRecovers("bumped to", "--bump-revision", 1_000_000_000_000_000L);
        assertRecovers("revision 1000000000000003, bumped to 10000",
                "--from", target, "--data-dir", temp.resolve("later"));
    }

    @Test
    void aDryRunChecksTheDataInItsPlaceAndWritesNothing() throws IOException {
        Map<String, Integer> before = ToolFixtures.fileHashes(temp);
        assertRecovers("nothing was written", "--dry-run", "--data-dir", survivor);
        assertRecovers("nothing was written", "--dry-run");
        assertEquals(before, ToolFixtures.fileHashes(temp));
        assertFalse(Files.exists(target));
        assertRefuses("no such file", "--dry-run", "--from", target);
        files = intercept((disk, method, arguments) -> method.getName().equals("freeBytes")
                ? 1L : method.invoke(disk, arguments));
        assertRefuses("needs at least", "--dry-run");
    }

    @Test
    void aDryRunAcceptsARunningSurvivorUnlessItIsContradicted() throws IOException {
        try (LocalServer _ = new LocalServer(target, ENGINE)) {
            assertRecovers("the survivor is running", "--dry-run", "--from", target);
            Files.writeString(DataDirectory.verdict(target), "contradicted 2\n");
            assertRefuses("has contradicted", "--dry-run", "--from", target);
        }
    }

    @Test
    void takesTheNewerOfTheSurvivorAndTheBackup() throws IOException {
        URI backup = Files.createDirectory(temp.resolve("backup")).toUri();
        assertRefuses("give --without-backup", "--with-backup", backup);
        assertRefuses("needs a URL", "--with-backup");
        Path leader = temp.resolve("leader");
        List<String> keys = continueWithBackup(leader, backup);
        // The survivor's log becomes the longer one, with entries of a deposed leader.
        for (int i = 0; i < 20; i++) {
            appendUncommitted(InternalRaftRequest.newBuilder()
                    .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("never"))));
        }

        assertRecovers("using the backup", "--with-backup", backup);
        try (LocalServer server = new LocalServer(target, ENGINE)) {
            assertEquals(keys, server.keys());
            assertCompacted(server, 1_000_000_000_000L);
        }
        assertRecovers("using the survivor", "--with-backup", backup, "--dry-run",
                "--from", leader);
        assertRefuses("has run with a backup", "--dry-run", "--from", leader);
        assertRecovers("no obstacle", "--without-backup", "--dry-run", "--from", leader);
        Path config = Files.writeString(temp.resolve("kvd.yml"), "backup-url: " + backup + "\n");
        assertRecovers("using the backup", "--config-file", config, "--dry-run");
        assertRefuses("no readable history is from cluster", "--with-backup", backup, "--dry-run",
                "--from", target);
    }

    @Test
    void refusesABackupWithALaterLogThatLacksCommittedWrites() throws IOException {
        URI backup = Files.createDirectory(temp.resolve("backup")).toUri();
        Path leader = temp.resolve("leader");
        continueWithBackup(leader, backup);
        try (LocalServer server = new LocalServer(
                LocalServer.flags(survivor, ENGINE).flag("force-new-cluster", true))) {
            List.of("a", "b").forEach(key -> server.put(key, new byte[1]));
        }
        // The restart gives the backup a higher term, but no further write.
        try (var _ = new LocalServer(
                LocalServer.flags(leader, ENGINE).flag("backup-url", backup))) {
            Polling.eventually(() -> assertRefuses(
                    "lacks the survivor's revision 5", "--with-backup", backup, "--dry-run"));
        }
        assertRefuses("lacks the survivor's revision 5", "--with-backup", backup);
    }

    /// Lets a copy of the survivor lead in a later term, and back up a further write.
    private List<String> continueWithBackup(Path leader, URI backup) throws IOException {
        try (Stream<Path> tree = Files.walk(survivor)) {
            for (Path file : tree.toList()) {
                Files.copy(file, leader.resolve(survivor.relativize(file)));
            }
        }
        try (LocalServer server = new LocalServer(LocalServer.flags(leader, ENGINE)
                .flag("force-new-cluster", true).flag("backup-url", backup))) {
            Polling.eventually(() -> assertRecovers("using", "--with-backup", backup, "--dry-run"));
            server.put("late", new byte[1]);
            Polling.eventually(() ->
                    assertRecovers("(revision 4,", "--with-backup", backup, "--dry-run"));
            return server.keys();
        }
    }

    private ResponseHeader recoverAndWrite(ResponseHeader earlier) {
        assertRecovers("bumped to");
        try (LocalServer server = new LocalServer(target, ENGINE)) {
            assertCompacted(server, earlier.getRevision() + 1);
            server.put("small", new byte[2]);
            assertEquals(2, server.keys().size());
            assertNotEquals(earlier.getClusterId(), read(server, 0).getClusterId());
            return read(server, 0);
        }
    }

    @Test
    void theConfigurationOfAReplicaGivesASoleVoter() throws IOException {
        Path config = Files.writeString(temp.resolve("kvd.yml"), """
                name: standby
                data-dir: %1$s
                wal-dir: %1$s/member/wal
                initial-advertise-peer-urls: %2$s
                initial-cluster: standby=%2$s,lost=http://localhost:0
                join: %2$s
                replica: true
                """.formatted(target, PEER_URL));
        assertEquals(0, run(Stream.of("--from", survivor, "--config-file", config)), printed());
        try (LocalServer server = new LocalServer(
                LocalServer.flags(target, ENGINE).flag("replica", true).flag("join", PEER_URL))) {
            server.put("accepted", new byte[1]);
        }
        assertFalse(Files.exists(DataDirectory.soleFounding(target)));
    }

    @Test
    void refusesToWriteOverAnyMember() throws IOException {
        assertRecovers("bumped to");
        Path link = Files.createSymbolicLink(temp.resolve("link"), survivor);
        Path interrupted = temp.resolve("interrupted");
        Files.createDirectories(interrupted.resolve("restoring/member"));
        final Map<String, Integer> before = ToolFixtures.fileHashes(temp);

        assertRefuses("already has a member");
        assertRefuses("must stay unchanged", "--data-dir", survivor);
        assertRefuses("must stay unchanged", "--data-dir", link.resolve("inner"));
        assertRefuses("must stay unchanged", "--wal-dir", survivor.resolve("log"));
        assertRefuses("must stay unchanged", "--from", target.resolve("restoring/old"));
        assertRefuses("choose another --wal-dir", "--wal-dir", target.resolve("member/log"));
        assertRefuses("is not empty",
                "--data-dir", interrupted, "--wal-dir", target.resolve("member/wal"));
        assertRefuses("must be from 1", "--bump-revision", 0);
        assertRefuses("describe the new member", "--name", "");
        assertEquals(before, ToolFixtures.fileHashes(temp));
    }

    @Test
    void theSurvivorMayBeInsideTheNewDirectoryAndKeepsItsLimits() throws IOException {
        Files.writeString(DataDirectory.clientLimits(survivor), "[]");
        assertRecovers("bumped to", "--data-dir", temp);
        assertEquals("[]", Files.readString(DataDirectory.clientLimits(temp)));
    }

    @Test
    void refusesTheOriginalOfAnEarlierRecoveryIntoWhichTheDataWasMoved() throws IOException {
        assertRecovers("bumped to 1003", "--bump-revision", 1000);
        Path inner = Files.move(target, survivor.resolve(target.getFileName()));
        assertRefuses("give --from " + inner);
        assertRecovers("revision 1003,", "--from", inner);
        assertFalse(printed().contains("warning"), printed());
    }

    @Test
    void warnsIfTheSurvivorsUserCannotUseTheNewFiles() throws IOException {
        assumeTrue(Files.getOwner(temp).getName().equals("root"), "only root can change an owner");
        Files.setAttribute(survivor.resolve("member"), "unix:uid", 54321);
        assertRecovers("chown -R 54321 on " + target);
    }

    @Test
    void refusesASurvivorWithoutItsLogOrWithContradictedData() throws IOException {
        Path log = Files.move(survivor.resolve("member/wal"), temp.resolve("log"));
        assertRefuses("give --from-wal-dir");
        Files.writeString(DataDirectory.verdict(survivor), "contradicted 2\n");
        assertRefuses("has contradicted", "--from-wal-dir", log);
        Files.writeString(DataDirectory.verdict(survivor), "trusted 2\n");
        assertRecovers("revision 3,", "--from-wal-dir", log);
    }

    @Test
    void alarmsEndButTheSurvivorsOwnCorruptionNeedsConsent() {
        appendUncommitted(InternalRaftRequest.newBuilder().setAlarm(AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE).setAlarm(AlarmType.CORRUPT)
                .setMemberID(oldHeader.getMemberId())));
        assertRefuses("CORRUPT is raised");
        assertRecovers("without the alarm CORRUPT", "--allow-damage");
        try (LocalServer server = new LocalServer(target, ENGINE)) {
            server.put("accepted", new byte[1]);
        }
    }

    @Test
    void checksTheSpaceFirstAndLeavesNoDirectoryOnWhichAServerStartsEmpty() {
        files = intercept((disk, method, arguments) -> method.getName().equals("freeBytes")
                ? 1L : method.invoke(disk, arguments));
        assertRefuses("needs at least");
        assertThrows(StoreRefusal.class, () -> DataDirectory.open(DiskFiles.INSTANCE, target));
    }

    @Test
    void countsTheValuesThatOnlyTheLogHas() {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("late"))
                .setValue(ByteString.copyFrom(new byte[1 << 20]));
        for (int i = 0; i < 10; i++) {
            appendUncommitted(InternalRaftRequest.newBuilder().setPut(put));
        }
        files = intercept((disk, method, arguments) -> method.getName().equals("freeBytes")
                ? 10_000_000L : method.invoke(disk, arguments));
        assertRefuses("needs at least");
    }

    @Test
    void aFullDiskAsksForAnotherRecoveryAndNotForAStart() {
        files = intercept((disk, method, arguments) -> {
            if (method.getName().equals("lock")) {
                throw BrokenStore.writing(
                        target, 0, 1, 0, new IOException("No space left on device"));
            }
            return method.invoke(disk, arguments);
        });
        assertRefuses("df -i) or choose another disk, and run kvd recover again");
    }

    @Test
    @Tag("slow")
    void canBeRepeatedAfterACrashAtEachStep() {
        for (int steps = 0;; steps++) {
            target = temp.resolve("data" + steps);
            Path log = temp.resolve("log" + steps);
            files = crashAfter(steps);
            try {
                assertRecovers("bumped to", "--wal-dir", log);
                assertTrue(steps > 10, "only " + steps + " steps could crash");
                return;
            } catch (Crash expected) {
                files = DiskFiles.INSTANCE;
            }
            int exitCode = Files.exists(target.resolve("member")) ? 1 : 0;
            assertEquals(exitCode, recover("--wal-dir", log), printed());
            try (var server =
                    new LocalServer(LocalServer.flags(target, ENGINE).flag("wal-dir", log))) {
                assertEquals(oldKeys, server.keys());
            }
        }
    }

    private static FileAccess crashAfter(int steps) {
        Set<String> changes = Set.of("rename", "replaceText", "deleteTree", "createDurably");
        var remaining = new AtomicInteger(steps);
        return intercept((disk, method, arguments) -> {
            if (changes.contains(method.getName()) && remaining.getAndDecrement() <= 0) {
                throw new Crash();
            }
            return method.invoke(disk, arguments);
        });
    }

    private static FileAccess intercept(InvocationHandler handler) {
        return (FileAccess) Proxy.newProxyInstance(FileAccess.class.getClassLoader(),
                new Class<?>[] {FileAccess.class}, (proxy, method, arguments) -> {
                    try {
                        return handler.invoke(DiskFiles.INSTANCE, method, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }

    private void appendUncommitted(InternalRaftRequest.Builder request) {
        byte[] content =
                request.setHeader(RequestHeader.newBuilder().setID(1)).build().toByteArray();
        var directory = WalDirectory.of(DiskFiles.INSTANCE, survivor.resolve("member/wal"));
        try (Wal log = Wal.open(directory, WalPosition.START, 0).wal()) {
            var entry = EncodedEntry.of(log.lastIndex() + 1, oldHeader.getRaftTerm(), 0, content);
            log.append(List.of(entry), null);
            log.sync();
        }
    }

    private static ResponseHeader read(LocalServer server, long revision) {
        var request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("small")).setRevision(revision).build();
        return LocalServer.<RangeResponse>await(reply -> server.service(KvService.class)
                .range(ClientCall.unlimited(), request, reply)).getHeader();
    }

    private static void assertCompacted(LocalServer server, long revision) {
        String error = assertThrows(KvException.class, () -> read(server, revision)).getMessage();
        assertTrue(error.contains("compacted"), error);
    }

    private void assertRecovers(String expected, Object... flags) {
        assertEquals(0, recover(flags), printed());
        assertTrue(printed().contains(expected), printed());
    }

    private void assertRefuses(String expected, Object... flags) {
        assertEquals(1, recover(flags), printed());
        assertTrue(printed().contains(expected), printed());
    }

    private int recover(Object... flags) {
        return run(Stream.concat(Stream.of("--from", survivor, "--data-dir", target,
                "--name", "default", "--initial-advertise-peer-urls", PEER_URL), Stream.of(flags)));
    }

    private int run(Stream<Object> arguments) {
        output.reset();
        var out = new PrintStream(output, true, StandardCharsets.UTF_8);
        var line = new CommandLine(new RecoverCommand(files, new Plugins(), out, out));
        CommandErrors.explainOn(out, line.setOverwrittenOptionsAllowed(true));
        return line.execute(arguments.map(Object::toString).toArray(String[]::new));
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }
}
