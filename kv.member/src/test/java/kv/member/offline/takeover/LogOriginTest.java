package kv.member.offline.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.member.consensus.RecoveredLog;
import kv.member.offline.EngineReplay;
import kv.plugin.storage.rocksdb.RocksProvider;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.mvcc.MvccOptions;
import kv.store.rows.EngineBatch;
import kv.store.rows.PendingBatch;
import kv.store.schema.ClusterRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.SalvagedLog;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The engine and the log of a member of etcd 3.4 that was taken over get entries of their own.
class LogOriginTest {

    private static final FileAccess FILES = CrashingFiles.never();

    @TempDir
    Path root;

    private WalDirectory log;
    private StorageEngine engine;
    private WalPosition end;

    @BeforeEach
    void takeOver() throws IOException {
        GoldenMember.unpack("v3.4.23-full-kill9", root);
        try (DataDirectory directory = DataDirectory.open(FILES, root)) {
            log = WalDirectory.of(FILES, directory.walDirectory());
            EtcdTakeover.run(FILES, directory, log, new RocksProvider(), () -> { });
            engine = new RocksProvider()
                    .open(directory.engineDirectory("rocksdb"), StorageOptions.small());
        }
        end = SalvagedLog.read(log).lastPosition();
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private List<EncodedEntry> entries(InternalRaftRequest.Builder... commands) {
        List<EncodedEntry> entries = new ArrayList<>();
        for (InternalRaftRequest.Builder command : commands) {
            command.setHeader(RequestHeader.newBuilder().setID(1).setUsername("root")
                    .setAuthRevision(Integer.MAX_VALUE));
            entries.add(EncodedEntry.of(end.index() + entries.size() + 1, end.term(), 0,
                    command.build().toByteArray()));
        }
        return entries;
    }

    private LogOrigin after(List<EncodedEntry> inEngine, List<EncodedEntry> inLog)
            throws IOException {
        var replay = new EngineReplay(engine, MvccOptions.defaults());
        replay.apply(SalvagedLog.read(log, RecoveredLog.appliedTo(engine)).tail().entries(),
                Long.MAX_VALUE);
        replay.apply(inEngine, Long.MAX_VALUE);
        try (Wal wal = Wal.open(log, end, 0).wal()) {
            wal.append(inLog, null);
            wal.sync();
        }
        return LogOrigin.of(root, log, engine);
    }

    private static InternalRaftRequest.Builder grant(long lease) {
        return InternalRaftRequest.newBuilder()
                .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(60));
    }

    @Test
    void anotherLeaseIsAnotherHistory() throws IOException {
        assertEquals(LogOrigin.OTHER_HISTORY, after(entries(grant(701)), entries(grant(702))));
    }

    @Test
    void nothingIsKnownOnceTheLogHasLostTheEntries() throws IOException {
        assertEquals(LogOrigin.SAME_HISTORY, after(entries(grant(701)), entries(grant(701))));
        try (Wal wal = Wal.open(log, end, 0).wal()) {
            wal.saveSnapshot(new WalSnapshot(end.index() + 50, end.term(), ByteString.EMPTY));
        }
        assertEquals(LogOrigin.UNKNOWN, LogOrigin.of(root, log, engine));
    }

    /// During the alarm, etcd 3.4 runs a put in a nested transaction, and level 0 refused it.
    @Test
    void theEntriesOfALevelZeroReleaseGetItsResults() throws IOException {
        WalPosition applied = RecoveredLog.appliedTo(engine);
        var batch = new PendingBatch(1);
        batch.begin(applied.index(), applied.term());
        batch.change(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES), null);
        engine.commit(EngineBatch.of(batch, engine.lastCommit()));
        var put = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"))));
        List<EncodedEntry> entries = entries(
                InternalRaftRequest.newBuilder().setAlarm(AlarmRequest.newBuilder().setMemberID(1)
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE).setAlarm(AlarmType.NOSPACE)),
                InternalRaftRequest.newBuilder().setTxn(TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestTxn(put))));
        assertEquals(LogOrigin.SAME_HISTORY, after(entries, entries));
    }
}
