package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Moves data in snapshots from kvd to etcd and back. `-Dkvd.etcd=PATH` selects another etcd than
/// Debian's, but not 3.6, which starts on no snapshot of version 3.7.
@Tag("slow")
@Tag("newer-etcd")
class SnapshotIT {

    private static final int KEYS = 100;

    @TempDir
    Path temp;

    @Test
    void dataCanBeMovedToEtcdAndBack() throws IOException {
        Path saved = temp.resolve("kvd.db");
        String hash;
        try (ProcessMember kvd = ProcessMember.kvd(temp.resolve("first")).start()) {
            ExternalCommand client = kvd.etcdctl();
            fill(client);
            hash = hash(client);
            client.succeed("snapshot", "save", saved);
            assertEquals("Snapshot saved at " + temp.resolve("own.db") + "\nServer version 3.7.0\n",
                    kvd("save", temp.resolve("own.db"), "--endpoints", kvd.clientUrl()));
        }
        assertEquals(-1, Files.mismatch(saved, temp.resolve("own.db")));
        String status = kvd("status", saved);
        assertTrue(status.matches("[0-9a-f]{1,8}, " + 4 + ", " + (KEYS - 1)
                + ", [0-9]+ kB, 3.7.0\n"), status);

        Path fromEtcd = temp.resolve("etcd.db");
        try (ProcessMember etcd = ProcessMember.etcd(temp.resolve("etcd")).restore(saved).start()) {
            ExternalCommand client = etcd.etcdctl();
            assertEquals(hash, hash(client));
            client.succeed("put", "at", "etcd");
            hash = hash(client);
            client.succeed("snapshot", "save", fromEtcd);
        }

        kvd("restore", fromEtcd, "--data-dir", temp.resolve("second"), "--bump-revision=0");
        try (ProcessMember kvd = ProcessMember.kvd(temp.resolve("second")).start()) {
            ExternalCommand client = kvd.etcdctl();
            assertEquals(hash, hash(client));
            assertEquals("at\netcd\n", client.succeed("get", "at"));
            assertEquals("OK\n", client.succeed("put", "and", "on"));
        }
    }

    private static void fill(ExternalCommand client) throws IOException {
        StringBuilder puts = new StringBuilder("\n");
        for (int i = 0; i < KEYS; i++) {
            puts.append("put key").append(i).append(" \"").append("value ".repeat(50))
                    .append("\"\n");
        }
        client.withInput(puts + "\n\n").succeed("txn");
        client.succeed("put", "key0", "again");
        client.succeed("del", "key7");
        client.succeed("compact", "3");
    }

    private static String hash(ExternalCommand client) throws IOException {
        return client.succeed("endpoint", "hashkv").split(", ")[1].strip();
    }

    private static String kvd(Object... arguments) throws IOException {
        CommandResult outcome = LinkedImage.BUILT.kvd().with("snapshot").run(arguments);
        outcome.requireSuccess();
        return outcome.out();
    }
}
