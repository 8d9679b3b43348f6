package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Uses `kvsh quota` with mistakes, with few rights, and with members that do not enforce quotas.
@Tag("long")
@Timeout(600)
class QuotaCommandIT {

    @AutoClose
    private final EmbeddedKvsh kvsh = new EmbeddedKvsh();
    @TempDir
    private Path folder;
    private URI endpoint;

    private CommandResult run(String line) {
        return run(kvsh, line);
    }

    private CommandResult run(EmbeddedKvsh shell, String line) {
        return shell.run(
                List.of(line.split(" ")), Map.of("ETCDCTL_ENDPOINTS", endpoint.toString()), "");
    }

    private void assertRefused(String line, String text) {
        CommandResult result = run(line);
        assertNotEquals(0, result.exitCode());
        assertTrue(result.err().contains(text), result.err());
    }

    private void awaitPrints(String line, String text) throws IOException {
        Await.until(line + " prints " + text, () -> run(line).output().contains(text));
    }

    @Test
    void explainsMistakesAndInvalidDefinitions() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder).start()) {
            endpoint = member.clientUrl();
            run("quota set /a/ --bytes 2GiB").requireSuccess();
            assertRefused("quota set /b/", "needs --bytes");
            assertRefused("quota set /b/ --bytes 1,5GiB", "is not a size");
            assertRefused("quota set /b/ --keys=-1", "negative");
            assertRefused("quota set _ --keys 1", "_kvd/");
            assertRefused("quota set /a --keys 1", "overlaps the quota of /a/");
            assertRefused("quota remove /a", "no quota for exactly");
            awaitPrints("quota list -w jsonl", "\"bytes\":0,\"max_bytes\":2147483648");
            assertTrue(run("quota list -w json").out().contains("\"max_keys\":null"));
            assertFalse(run("quota list -w jsonl").out().contains("\"-\""));

            member.rpc().put("_kvd/quotas//a/b/", "{\"keys\":1}");
            member.rpc().put("_kvd/quotas//c/", "2GiB");
            awaitPrints("status", "2 quota definitions are invalid");
            awaitPrints("quota list", "/a/b/ is ignored: the prefix overlaps");
            awaitPrints("quota list", "/c/ is ignored: the value");
            run("quota remove /c/").requireSuccess();
            awaitPrints("status", "1 quota definition is invalid");
        }
    }

    @Test
    void comparesANewQuotaWithTheCluster() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder).start()) {
            endpoint = member.clientUrl();
            member.rpc().put("/a/1", "value");
            awaitPrints("quota set a/ --keys 1", "warning: No key begins with");
            awaitPrints("quota set /a/ --bytes 500MiB", "Present usage: 9 bytes and 1 key.");
            assertFalse(run("status").output().contains("add up"));
            CommandResult result = run("quota set /b/ --bytes 1500MiB -w jsonl");
            result.requireSuccess();
            assertEquals(1, result.out().lines().count());
            assertTrue(result.err().contains("--quota-backend-bytes"), result.err());
            awaitPrints("status", "warning: The prefix quotas add up to 2.0 GiB");
            run("status").requireSuccess();
        }
    }

    @Test
    void oneOfTwoRacingOperatorsWins() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder).start();
                var other = new EmbeddedKvsh()) {
            endpoint = member.clientUrl();
            for (int round = 0; round < 20; round++) {
                String line = "quota set --keys 1 /" + round + "/";
                var nested = CompletableFuture.supplyAsync(() -> run(other, line + "nested/"));
                assertEquals(1, run(line).exitCode() + nested.join().exitCode(), line);
            }
        }
    }

    @Test
    void needsOnlyTheRightsToTheDefinitions() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder).start("--bcrypt-cost=4")) {
            endpoint = member.clientUrl();
            for (String line : List.of("user add root:pw", "user add ops:pw", "user add app:pw",
                    "role add ops", "role grant-permission ops readwrite _kvd/quotas/ --prefix",
                    "user grant-role ops ops", "auth enable")) {
                run(line).requireSuccess();
            }
            run("quota set /a/ --keys 1 --user ops:pw").requireSuccess();
            awaitPrints("quota list --user ops:pw", "only root may see the usage");
            assertRefused("quota set /a/ --keys 2 --user app:pw", "permission denied");
            assertRefused("quota remove /a/ --user app:pw", "permission denied");
        }
    }

    @Test
    void namesTheMemberThatDoesNotEnforce() throws IOException {
        try (var cluster = new ProcessCluster(folder)) {
            cluster.add(1, ServerProgram.KVD).add(1, ServerProgram.etcd()).start().awaitLeader();
            endpoint = cluster.member(1).clientUrl();
            awaitPrints("quota set /a/ --keys 1", "not enforced by the member m2");
            awaitPrints("quota list", "partly enforced");
            awaitPrints("status", "Quotas are not enforced by m2.");
        }
    }

    @Test
    void warnsIfNoMemberEnforces() throws IOException {
        try (ProcessMember member = ProcessMember.etcd(folder).start()) {
            endpoint = member.clientUrl();
            assertFalse(run("status").output().contains("Quotas"));
            run("quota set /a/ --keys 1").requireSuccess();
            assertTrue(run("quota list").out().contains("not enforced"));
            awaitPrints("status", "Quotas are not enforced by");
        }
    }
}
