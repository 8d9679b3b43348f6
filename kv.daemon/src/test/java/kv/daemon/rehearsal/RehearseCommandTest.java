package kv.daemon.rehearsal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import kv.daemon.ToolFixtures;
import kv.daemon.backup.Providers;
import kv.member.config.PluginConfig;
import kv.store.file.DiskFiles;
import kv.store.schema.AuthRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;
import kv.store.wal.CopiedLog;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rehearses with the recorded log and database of an etcd member. The first snapshot is the empty
/// state before entry 1.
class RehearseCommandTest {

    private static final String SECRET = "secret";

    @TempDir
    Path temp;

    private EditableSnapshot first;
    private EditableSnapshot later;
    private WalDirectory log;

    private record Plugins() implements Providers {

        @Override
        public StorageProvider storage(String engine, PluginConfig plugins) {
            return ToolFixtures.engine(engine);
        }

        @Override
        public ClientProvider client() {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void useNewestEtcd() throws IOException {
        use("v3.7.1-full-kill9");
    }

    private void use(String recording) throws IOException {
        ToolFixtures.unpack(recording, temp.resolve(recording));
        Path member = temp.resolve(recording).resolve("member");
        first = EditableSnapshot.read(member.resolve("snap/db"), Table.MEMBERS, Table.CLUSTER);
        later = EditableSnapshot.read(member.resolve("snap/db"), Table.values());
        log = WalDirectory.of(DiskFiles.INSTANCE, member.resolve("wal"));
    }

    /// Also checks that the command leaves no file behind, changes none, and prints no secret.
    private void expect(int exitCode, String text, Object... arguments) throws IOException {
        Map<String, Integer> before = ToolFixtures.fileHashes(temp);
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = RehearseCommand.create(new Plugins(), out, out).execute(
                Stream.concat(Stream.of("--work-dir", temp), Stream.of(arguments))
                        .map(Object::toString).toArray(String[]::new));
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, actual, output);
        assertTrue(output.contains(text), output);
        assertFalse(output.contains(SECRET), output);
        assertEquals(before, ToolFixtures.fileHashes(temp));
    }

    private void expectOfReplay(int exitCode, String text, String... flags) throws IOException {
        expect(exitCode, text, Stream.concat(Stream.of(flags), Stream.of(
                first.write(temp.resolve("first.db")), "--wal-dir", log.path(),
                "--later", later.write(temp.resolve("later.db")))).toArray());
    }

    /// Replaces the log by one that begins after the later snapshot, and has one entry.
    private void continueLogWith(byte[] content) {
        long index = later.meta(MetaRows.CONSISTENT_INDEX);
        long term = later.meta(MetaRows.TERM);
        ByteString metadata = new CopiedLog(log, 0).metadata();
        log = new WalDirectory(DiskFiles.INSTANCE, temp.resolve("continued"), 1 << 16);
        Wal.createAfter(log, metadata, new WalSnapshot(index, term, ByteString.EMPTY),
                new WalState(term, 0, index));
        try (Wal wal = Wal.open(log, new WalPosition(index, term), index).wal()) {
            wal.append(List.of(EncodedEntry.of(index + 1, term, 0, content)), null);
            wal.sync();
        }
    }

    /// Makes both snapshots equal, with only this entry between them.
    private void replayOnly(byte[] content) throws IOException {
        continueLogWith(content);
        first = EditableSnapshot.read(later.write(temp.resolve("later.db")), Table.values());
        later.setMeta(MetaRows.CONSISTENT_INDEX, first.meta(MetaRows.CONSISTENT_INDEX) + 1);
    }

    @Test
    void theReportBeginsAndEndsWithTheVerdictAndHasOnlyBinaryUnits() throws IOException {
        var bytes = new ByteArrayOutputStream();
        RehearseCommand.create(new Plugins(), new PrintStream(bytes, true, StandardCharsets.UTF_8),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8)).execute(
                "--work-dir", temp.toString(), first.write(temp.resolve("first.db")).toString());
        List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().toList();
        assertEquals("verdict    all equal", lines.getFirst());
        assertEquals("kvd's results equal etcd's.", lines.getLast());
        lines.forEach(line -> assertFalse(line.matches(".* [kMG]B.*"), line));
    }

    @Test
    void theReplayReachesTheResultOfEtcd() throws IOException {
        expectOfReplay(0, "kvd's results equal etcd's.");
        use("v3.4.23-full-kill9");
        expectOfReplay(0, "not compared after a replay of etcd 3.4");
    }

    @Test
    void anInvalidRowIsNamedWithoutItsKey() throws IOException {
        first.put(2, SECRET, "v").rows(Table.KEY).values()
                .forEach(row -> row[row.length - 3] = 0x2e);
        expect(1, "has an invalid row (table key, revision 2.0): its value is not a KeyValue",
                first.write(temp.resolve("first.db")));
    }

    @Test
    void oneSnapshotIsEnoughEvenDuringACompaction() throws IOException {
        first.put(2, SECRET, "old").put(3, SECRET, SECRET).scheduleCompaction(3).lease(1, 600, 300);

        expect(0, "key versions 1, leases 1,", first.write(temp.resolve("first.db")));
    }

    @ParameterizedTest
    @CsvSource({"KEY, key versions", "LEASE, leases", "AUTH_USERS, users", "AUTH_ROLES, roles",
        "AUTH, auth settings"})
    void aPlantedDifferenceIsFound(Table table, String label) throws IOException {
        later.rows(table).pollLastEntry();

        expectOfReplay(4, "DIFFERENT  " + label + ": 1 different");
    }

    @Test
    void anotherPasswordIsADifference() throws IOException {
        later.rows(Table.AUTH_USERS).replaceAll((_, row) -> AuthRows.user(row).toBuilder()
                .setPassword(ByteString.copyFromUtf8(SECRET)).build().toByteArray());

        expectOfReplay(4, "DIFFERENT  users");
    }

    @Test
    void theShortestLeaseFollowsFromTheElectionTimeout() throws IOException {
        replayOnly(InternalRaftRequest.newBuilder().setLeaseGrant(
                LeaseGrantRequest.newBuilder().setID(4711).setTTL(1)).build().toByteArray());
        later.lease(4711, 4, 0);

        expectOfReplay(4, "DIFFERENT  leases");
        expectOfReplay(0, "1 entries", "--election-timeout=2500");
    }

    @Test
    void theReplayFollowsTheRulesOfTheGivenRelease() throws IOException {
        later.rows(Table.AUTH).put(AuthRows.enabledKey(), AuthRows.enabled(true));
        TxnRequest put = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(SECRET)))).build();
        replayOnly(InternalRaftRequest.newBuilder().setTxn(TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(put))).build().toByteArray());
        // Old releases check no permissions in nested transactions.
        later.put(RevisionKey.main(later.rows(Table.KEY).lastKey()) + 1, SECRET, "");

        expectOfReplay(4, "give --etcd-version");
        expectOfReplay(0, "update it to 3.5.30", "--etcd-version=3.5.21");
    }

    @Test
    void aReleaseOfAnotherVersionGetsANote() throws IOException {
        expect(0, "check --etcd-version: the cluster version is 3.7",
                first.write(temp.resolve("first.db")), "--etcd-version=3.5.33");
    }

    @Test
    void anOldEtcdGetsANoteOnLeftoverV2Keys() throws IOException {
        use("v3.4.23-full-kill9");
        expect(0, "leftover keys of the v2 API", later.write(temp.resolve("later.db")));
    }

    @Test
    void aWriteToTheV2ApiIsADifference() throws IOException {
        // The fields of a v2 request: id, method and path.
        replayOnly(("\010\001\022\003PUT\032\011/1/" + SECRET).getBytes(StandardCharsets.UTF_8));

        expectOfReplay(4, "writes to the v2 API, which kvd skips: 1");
    }

    @Test
    void aTornLogIsRefusedOnlyIfItLacksNeededEntries() throws IOException {
        Path segment = log.segmentFiles().getLast();
        Files.writeString(segment.resolveSibling("1.tmp"), "preallocated");
        Files.writeString(segment, "half of a record", StandardOpenOption.APPEND);
        expectOfReplay(0, "kvd's results equal etcd's.");

        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 1001));
        expectOfReplay(1, "the log is readable only up to entry");
        Files.delete(segment);
        expectOfReplay(1, "contains no log. Next: copy all of member/wal");
    }

    @Test
    void aGapInTheLogIsRefused() throws IOException {
        continueLogWith(new byte[0]);
        first.setMeta(MetaRows.CONSISTENT_INDEX, later.meta(MetaRows.CONSISTENT_INDEX) - 1);

        expectOfReplay(1, "the log has a gap");
    }

    @Test
    void snapshotsOutOfOrderAreRefused() throws IOException {
        first.setMeta(MetaRows.CONSISTENT_INDEX, 1_000_000);
        expectOfReplay(1, "swap the snapshots");
        first = later;
        expectOfReplay(1, "after some writes");
    }

    @Test
    void filesOfDifferentClustersAreRefused() throws IOException {
        later.setMeta(MetaRows.TERM, 99);
        expectOfReplay(1, "different histories");
        replaceMembers(later);
        expectOfReplay(1, "the snapshots are of different clusters");
        replaceMembers(first);
        expectOfReplay(1, "the log is of a different cluster");
    }

    private static void replaceMembers(EditableSnapshot snapshot) {
        snapshot.rows(Table.MEMBERS).clear();
        snapshot.rows(Table.MEMBERS).put(MemberRow.key(7),
                new MemberRow(7, List.of("http://other:2380"), false, "other", List.of()).encode());
    }

    @Test
    void unusableSnapshotsAreRefused() throws IOException {
        Path file = temp.resolve("file.db");
        expect(1, "is not a readable file", file);
        byte[] bytes = Files.readAllBytes(later.write(file));
        expect(1, "cut off", Files.write(file, Arrays.copyOf(bytes, bytes.length / 2)));
        bytes[bytes.length / 2]++;
        expect(1, "does not match its SHA-256", Files.write(file, bytes));
        new Random(1).nextBytes(bytes);
        expect(1, "neither compressed nor encrypted", Files.write(file, bytes));
        later.rows(Table.CLUSTER).put(
                ClusterRows.key(ClusterRows.CLUSTER_VERSION), ClusterRows.version("3.3.0"));
        expect(1, "is not a snapshot of etcd 3.4 to 3.7", later.write(file));
        later.rows(Table.CLUSTER).put(
                ClusterRows.key(ClusterRows.CLUSTER_VERSION), ClusterRows.version("3.8.0"));
        expect(1, "the cluster version 3.8, newer than kvd's 3.7", later.write(file));
    }

    @Test
    void anUnexpectedFailureQuotesNoData() throws IOException {
        first.rows(Table.CLUSTER).put(
                ClusterRows.key(ClusterRows.APPLY_RULES), ClusterRows.key(SECRET));

        expectOfReplay(1, "The message is withheld");
    }

    @ParameterizedTest
    @CsvSource({"--later=later.db, both flags", "--etcd-version=3.5, three numbers",
        "--heartbeat-interval=0, must be positive", "--storage-option=cache-size=x, not a size"})
    void badFlagsAreRefused(String flag, String text) throws IOException {
        expect(1, text, "first.db", flag);
    }

    @Test
    void aDiskThatIsTooSmallIsRefused() throws IOException {
        try (var work = new WorkDirectory(temp, new PrintStream(OutputStream.nullOutputStream()))) {
            assertThrows(RehearsalRefusal.class, () -> work.requireFreeBytes(Long.MAX_VALUE));
        }
    }
}
