package kv.daemon.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.daemon.ToolFixtures;
import kv.daemon.backup.Restore;
import kv.member.cluster.ClusterBootstrap;
import kv.server.flags.Flags;
import kv.store.file.DiskFiles;

/// How a test's data directory was produced, before the test damages it.
enum DirectoryOrigin {
    /// The member stopped gracefully, with enough data that it saved its key index.
    STOPPED,
    /// The member was killed. The last keys are only in the log.
    KILLED,
    /// Restored from a snapshot, so the keys are only in the engine.
    RESTORED;

    /// Number of keys that the engine of a killed member has synced.
    static final int SYNCED_KEYS = 20;

    private static final int VALUE_BYTES = 3_000;
    private static final int LARGE_VALUE_BYTES = 900_000;

    /// A data directory that a test has produced, with its expected keys.
    ///
    /// @param keys what a member must serve from it, see [LocalServer#keys()]
    record WrittenDirectory(Path directory, List<String> keys) {
    }

    /// Creates a data directory below `place`.
    WrittenDirectory write(Path place, String engine) throws IOException {
        Path first = place.resolve("first");
        Path second = place.resolve("second");
        try (LocalServer server = new LocalServer(first, engine)) {
            put(server, "a", this == STOPPED ? LARGE_VALUE_BYTES : VALUE_BYTES);
            syncEngine(server);
            put(server, "b", VALUE_BYTES);
            List<String> keys = server.keys();
            return new WrittenDirectory(switch (this) {
                case STOPPED -> first;
                case KILLED -> DataDirectories.copyAsKilled(first, second);
                case RESTORED -> restore(server, second, engine);
            }, keys);
        }
    }

    private static void put(LocalServer server, String prefix, int valueBytes) {
        Random random = new Random(prefix.hashCode());
        for (int i = 0; i < SYNCED_KEYS; i++) {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            server.put(String.format("%s%02d", prefix, i), value);
        }
    }

    /// Waits until the engine has synced. A compaction ends with a sync, and the same thread then
    /// takes the snapshot for the hash.
    private static void syncEngine(LocalServer server) {
        LocalServer.<CompactionResponse>await(reply -> server.service(KvService.class).compact(
                ClientCall.unlimited(),
                CompactionRequest.newBuilder().setRevision(2).setPhysical(true).build(), reply));
        LocalServer.<HashKVResponse>await(reply -> server.service(MaintenanceService.class)
                .hashKv(ClientCall.unlimited(), HashKVRequest.getDefaultInstance(), reply));
    }

    private static Path restore(LocalServer server, Path directory, String engine)
            throws IOException {
        Path backup = directory.resolveSibling("backup.db");
        server.backUp(backup);
        ClusterBootstrap alone = ClusterBootstrap.of("default",
                Flags.cluster("default=" + LocalServer.ANY_PORT, "token", LocalServer.ANY_PORT));
        new Restore(DiskFiles.INSTANCE, ToolFixtures.engine(engine), new Restore.Plan(
                backup, directory, Optional.empty(), alone, false, 0)).run(_ -> { });
        return directory;
    }
}
