package kv.member.offline.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.member.storage.LoadedSnapshot;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.EntryKind;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader;
import kv.store.engine.StateHash;
import kv.store.file.DiskFiles;
import kv.store.rows.TableRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.OpenedWal;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// kvd members have set rules while this member still ran etcd.
class LoggedApplyRulesTest {

    private static final ApplyRules OLDER = new ApplyRules(Set.of(ApplyDeviation.NESTED_PUT_FREE));

    @Test
    void aTakeoverBeginsWithTheRulesAtThePositionOfItsDatabase(@TempDir Path temp)
            throws IOException {
        Path member = GoldenMember.unpack("v3.7.1-full-kill9", temp.resolve("data")).directory()
                .resolve("member");
        WalDirectory log = WalDirectory.of(DiskFiles.INSTANCE, member.resolve("wal"));
        var reader = new EtcdMemberReader(DiskFiles.INSTANCE, member.resolve("snap"), log);
        OpenedWal opened = Wal.open(log, reader.read(false).at(), 0);
        long index = opened.contents().last().index() + 2;
        long term = opened.contents().last().term();
        try (Wal wal = opened.wal()) {
            wal.append(List.of(entry(index - 1, term, ApplyRules.CURRENT),
                    entry(index, term, OLDER), entry(index + 1, term, ApplyRules.CURRENT)),
                    opened.contents().state());
            wal.sync(); // only durable entries are recorded as committed
            wal.append(List.of(), new WalState(term, 0, index + 1));
            wal.saveSnapshot(new WalSnapshot(index, term, ByteString.EMPTY));
        }
        // With that record and this name, the database counts as the state at that index.
        Files.copy(member.resolve("snap/db"),
                member.resolve("snap/" + HexFormat.of().toHexDigits(index) + ".snap.db"));

        EtcdMember read = reader.read(false);
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, read.database());
                var engine = new HeapEngine(HeapState.EMPTY)) {
            EngineLoader.load(file, engine, read.contents(file), unused -> { });
            assertEquals(OLDER, new Cluster(TableRows.load(engine), new LearnerLimit(1)).rules());
        }
    }

    /// Members are taken over at different positions, and others get a snapshot of etcd.
    @Test
    void theHashOfAMemberDoesNotShowItsTakeover(@TempDir Path temp) throws IOException {
        Path member = GoldenMember.unpack("v3.7.1-full-kill9", temp.resolve("data")).directory()
                .resolve("member");
        EtcdMember read = new EtcdMemberReader(DiskFiles.INSTANCE, member.resolve("snap"),
                WalDirectory.of(DiskFiles.INSTANCE, member.resolve("wal"))).read(false);
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, read.database());
                var takenOver = new HeapEngine(HeapState.EMPTY);
                var received = new HeapEngine(HeapState.EMPTY)) {
            EngineLoader.load(file, takenOver, read.contents(file), unused -> { });
            LoadedSnapshot.load(DiskFiles.INSTANCE, read.database(), new EngineLoader(received),
                    new SnapshotMeta(read.at().index(), read.at().term(),
                            read.members().configuration()),
                    Optional.of(read.members()), ApplyRules.CURRENT);
            assertEquals(StateHash.hash(received), StateHash.hash(takenOver));
        }
    }

    private static EncodedEntry entry(long index, long term, ApplyRules rules) {
        return EncodedEntry.of(index, term, EntryKind.NORMAL.ordinal(), rules.command()
                .setHeader(RequestHeader.newBuilder().setID(index)).build().toByteArray());
    }
}
