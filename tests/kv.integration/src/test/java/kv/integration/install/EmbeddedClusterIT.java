package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import kv.bundle.KvdServer;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ReservedPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows the guide's procedures on members of `kv.bundle`, which run in this JVM with the files
/// of `kvd init`.
@Tag("long")
@Timeout(600)
class EmbeddedClusterIT {

    private static final String RUN = "kvd-cluster/admin/run ";

    private final Map<String, KvdServer> members = new TreeMap<>();
    private final ReservedPorts ports = new ReservedPorts();

    @TempDir
    private Path folder;

    @AfterEach
    void stopAll() throws IOException {
        members.values().forEach(KvdServer::close);
        ports.close();
    }

    @Test
    void membersJoinAreReplacedAndAreRestored() throws IOException {
        int peerPort = ports.reserveUrl().getPort();
        init("m1=127.0.0.1 m2=127.0.0.2 m3=127.0.0.3 --config-dir etc --data-dir data"
                + " --backup-url \"file://$PWD/backup\" --peer-port " + peerPort + " --client-port "
                + ports.reserveUrl().getPort() + " --console-port " + ports.reserveUrl().getPort());
        start("m1", "m2", "m3");
        shell("kvd-cluster/admin/enable-auth").withInput("secret\nsecret\n").succeed();
        shell(RUN + "kvsh put key kept").succeed();
        check();

        renewAndChangeASetting();
        addAndRemove();
        replace();
        restoreFromTheBackup(peerPort);
    }

    private void renewAndChangeASetting() throws IOException {
        init("renew");
        check();
        init("set max-txn-ops=200");
        for (String name : List.copyOf(members.keySet())) {
            members.remove(name).close();
            start(name);
        }
        check();
    }

    private void addAndRemove() throws IOException {
        init("member m4=127.0.0.4");
        start("m4");
        check();
        remove("m4");
        init("remove m4");
        check();
    }

    private void replace() throws IOException {
        init("member m2=127.0.0.2 --replaces m2");
        remove("m2");
        shell("rm -r data/m2").succeed();
        start("m2");
        check();
    }

    private void restoreFromTheBackup(int peerPort) throws IOException {
        Await.until("the backup has the key",
                () -> shell("kvd backup verify \"file://$PWD/backup\"").run().exitCode() == 0);
        members.values().forEach(KvdServer::close);
        members.clear();
        shell("""
                mv data former
                kvd backup restore "file://$PWD/backup" --snapshot-file restored.db
                for n in 1 2 3; do all=${all:+$all,}m$n=https://127.0.0.$n:$1; done
                for n in 1 2 3; do
                    kvd snapshot restore restored.db --name m$n --data-dir data/m$n \\
                        --initial-cluster "$all" --initial-cluster-token restored \\
                        --initial-advertise-peer-urls "https://127.0.0.$n:$1"
                done""").succeed(peerPort);
        start("m1", "m2", "m3");
        check();
    }

    private ExternalCommand shell(String lines) {
        return ExternalCommand.script(lines).inDirectory(folder)
                .withEnv(Map.of("ETCDCTL_COMMAND_TIMEOUT", "30s", "ETCDCTL_DIAL_TIMEOUT", "30s"))
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }

    /// Runs `kvd init`, and installs the members' files.
    private void init(String arguments) throws IOException {
        shell("mkdir -p etc backup; kvd init " + arguments + "; cp -ru kvd-cluster/members/* etc")
                .succeed();
    }

    private void start(String... names) throws IOException {
        for (String name : names) {
            members.put(name, KvdServer.builder()
                    .flag("config-file", folder.resolve("etc/" + name + "/kvd.yml")).start());
        }
        members.values().forEach(member -> member.ready().join());
        String healthy = "(?s)(.*false\n){%d}.*Healthy\\..*".formatted(members.size());
        Await.until("all members are healthy voters", () ->
                shell(RUN + "kvsh -c 'member list; status'").run().out().matches(healthy));
    }

    private void remove(String name) throws IOException {
        Await.until(name + " is removed",
                () -> shell(RUN + "kvsh member remove " + name).run().exitCode() == 0);
        Throwable end =
                assertThrows(CompletionException.class, members.remove(name).stopped()::join);
        assertTrue(end.getMessage().contains("removed"), end::toString);
    }

    private void check() throws IOException {
        Await.until("the cluster matches the folder",
                () -> shell("kvd init check").run().exitCode() == 0);
        for (KvdServer member : members.values()) {
            assertEquals("key\nkept\n", shell(RUN + "kvsh --endpoints \"$1\" get key")
                    .succeed(member.clientUrls().getFirst()));
        }
    }
}
