package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Follows docs/security.md through the life of a cluster from `kvd init`, under writes. After each
/// event, both ports of every member must admit exactly the certificates that are still valid.
/// It prints the longest time between two acknowledged writes.
@Tag("long")
@Timeout(900)
class ClusterLifeIT {

    private static final String REVOKE = "Revoke a key";
    private static final String CHANGE = "Change the members";
    private static final String AUTHORITY = "Replace the authority";
    private static final String KVSH = "kvd-cluster/admin/run kvsh ";
    private static final String PASSWORDS = "secret\nsecret\n";
    private static final Map<String, String> TIMEOUTS =
            Map.of("ETCDCTL_COMMAND_TIMEOUT", "30s", "ETCDCTL_DIAL_TIMEOUT", "30s");
    private static final String WRITER = """
            unset ETCDCTL_COMMAND_TIMEOUT ETCDCTL_DIAL_TIMEOUT
            until [ -e done ]; do
                key=$(date +%s%3N)
                etc/writer/run etcdctl --command-timeout 500ms put "w/$key" x >/dev/null 2>&1 &&
                    echo "w/$key"
                sleep 0.05
            done""";

    private final Map<String, RunningProcess> members = new TreeMap<>();
    private final Map<String, String> hosts =
            new TreeMap<>(Map.of("m1", "127.0.0.1", "m2", "127.0.0.2", "m3", "127.0.0.3"));
    /// Whether a certificate must be admitted, by the name of its copy in the folder `seen`.
    private final Map<String, Boolean> valid = new TreeMap<>();
    private Path folder;
    private RunningProcess writer;
    private int reportedWrites = 1;

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void keysAndMembersChangeUnderWrites(@TempDir Path temp) throws IOException {
        folder = temp;
        try (var page = new PageCommands("docs/security.md", temp).replace("10.0.0.", "127.0.0.")) {
            TIMEOUTS.forEach(page::set);
            found();
            writer = shell(WRITER).start();
            writer.awaitLine("w/");
            revokeKeys(page);
            changeMembers(page);
            replaceAuthority(page);
            Stream.of(REVOKE, CHANGE, AUTHORITY).forEach(page::requireAllRun);
            Files.createFile(folder.resolve("done"));
            writer.awaitExit();
            assertNoWriteIsLost();
            restore();
            assertNoWriteIsLost();
        } finally {
            Stream.concat(Stream.ofNullable(writer), members.values().stream())
                    .forEach(RunningProcess::kill);
        }
    }

    private ExternalCommand shell(String line) {
        return ExternalCommand.script(line).inDirectory(folder).withEnv(TIMEOUTS)
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }

    private void found() throws IOException {
        shell("mkdir etc seen backup; kvd init m1=127.0.0.1 m2=127.0.0.2 m3=127.0.0.3 --config-dir"
                + " etc --data-dir data --backup-url \"file://$PWD/backup\"; kvd init user app;"
                + " kvd init user writer").succeed();
        copyFiles();
        start("m1", "m2", "m3");
        shell("kvd-cluster/admin/enable-auth").withInput(PASSWORDS).succeed();
        shell(KVSH + "-c 'user add app --no-password; user grant-role app root;"
                + " user add writer --no-password; user grant-role writer root'").succeed();
        shell("kvd init renew").succeed();
        copyFiles();
    }

    private void revokeKeys(PageCommands page) throws IOException {
        try (RunningProcess watch = shell("exec kvd-cluster/users/app/run etcdctl watch --prefix"
                + " w/").start()) {
            watch.awaitLine("PUT");
            invalidate(".*-app-.*");
            page.run(REVOKE);
            check("a person leaves");
            long seen = watch.log().lines().filter("PUT"::equals).count();
            page.run(REVOKE);
            awaitWrite();
            assertEquals(seen, watch.log().lines().filter("PUT"::equals).count());
        }
        invalidate(".*-m3-.*");
        page.run(REVOKE);
        shell("cp kvd-cluster/members/m3/*.pem kvd-cluster/members/m3/*.key etc/m3; sleep 2")
                .succeed();
        check("a member's key leaks");
        invalidate("admin-.*");
        page.run(REVOKE);
        shell(page.take(REVOKE)).withInput(PASSWORDS).succeed();
        check("root's key leaks");
    }

    private void changeMembers(PageCommands page) throws IOException {
        members.get("m2").kill();
        shell("rm -r data/m2 etc/m2").succeed();
        invalidate(".*-m2-.*");
        page.run(CHANGE);
        page.repeat(CHANGE);
        copyFiles();
        start("m2");
        check("a disk is lost");

        page.run(CHANGE);
        page.run(CHANGE);
        members.get("m3").stop();
        hosts.put("m3", "127.0.0.5");
        copyFiles();
        start("m3");
        page.run(CHANGE);
        check("a member moves");
        shell("kvd init check").succeed();
    }

    private void replaceAuthority(PageCommands page) throws IOException {
        page.run(AUTHORITY);
        check("new authorities are trusted");
        final String old = String.join("|", valid.keySet());
        page.run(AUTHORITY);
        check("they issue all keys");
        invalidate(old);
        page.run(AUTHORITY);
        check("the old ones are dropped");
        for (String name : hosts.keySet()) {
            members.get(name).stop();
            start(name);
        }
        check("all restart");
    }

    private void restore() throws IOException {
        shell("kvd-cluster/admin/run kvd snapshot save saved.db").succeed();
        members.values().forEach(RunningProcess::kill);
        shell("""
                mv data former
                kvd init restore --snapshot saved.db | grep -v -e --dry-run |
                    sed -n "s/.* -- kvd snapshot restore [^ ]*\\(.*\\)'.*/\\1/p" |
                    xargs -L 1 kvd snapshot restore saved.db""").succeed();
        start("m1", "m2", "m3");
        shell("kvd init check").succeed();
    }

    private void start(String... names) throws IOException {
        for (String name : names) {
            members.put(name, shell("exec kvd --config-file etc/" + name + "/kvd.yml").start());
        }
        for (String name : names) {
            members.get(name).awaitReady();
        }
        Await.until("three voters are healthy", () ->
                shell(KVSH + "-c 'member list; status'").run().out()
                        .matches("(?s)(.*false\n){3}.*Healthy. 3 members.*"));
    }

    private void invalidate(String pattern) {
        valid.replaceAll((name, before) -> before && !name.matches(pattern));
    }

    /// Installs all files, and keeps a copy of each certificate with its key.
    private void copyFiles() throws IOException {
        shell("""
                cd kvd-cluster
                cp -ru members/* users/writer ../etc
                for key in admin/*.key users/*/*.key members/*/*.key; do
                    name=$(echo "${key%.key}" | tr / -)-$(cksum <"${key%key}pem" | tr -d ' ')
                    cat "${key%key}pem" "$key" >"../seen/$name"
                    echo "$name"
                done""").succeed().lines().forEach(name -> valid.putIfAbsent(name, true));
    }

    private void check(String event) throws IOException {
        copyFiles();
        for (String host : hosts.values()) {
            awaitAdmitted(event, host + ":2379", false);
            awaitAdmitted(event, host + ":2380", true);
        }
        awaitWrite();
        long[] times =
                writer.log().lines().mapToLong(key -> Long.parseLong(key.substring(2))).toArray();
        System.out.println(event + ": at most " + IntStream.range(reportedWrites, times.length)
                .mapToLong(i -> times[i] - times[i - 1]).max().orElseThrow() + " ms");
        reportedWrites = times.length;
    }

    private void awaitAdmitted(String event, String address, boolean peerPort) throws IOException {
        List<String> expected = valid.keySet().stream()
                .filter(name -> valid.get(name) && name.contains("-peer-") == peerPort).toList();
        String requests = valid.keySet().stream().map(name -> "--noproxy '*' -so /dev/null -m 9"
                + " --cacert etc/m1/" + (peerPort ? "peer-" : "") + "ca.pem --cert seen/" + name
                + " -w '%{http_code} " + name + "\\n' https://" + address + "/version")
                .collect(Collectors.joining(" --next "));
        Await.until(event + ", and " + address + " admits " + expected, () -> expected.equals(
                shell("curl " + requests + " | sed -n 's/^200 //p'").succeed().lines().toList()));
    }

    private void awaitWrite() throws IOException {
        int length = writer.log().length();
        writer.await("a write is acknowledged", () -> writer.log().length() > length);
    }

    private void assertNoWriteIsLost() throws IOException {
        for (String host : hosts.values()) {
            String keys = shell(KVSH + "--endpoints https://$1:2379 get w/ --prefix --keys-only")
                    .succeed(host);
            assertEquals(List.of(),
                    writer.log().lines().filter(key -> !keys.contains(key)).toList());
        }
    }
}
