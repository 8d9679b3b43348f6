package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kv.harness.CommandResult;
import kv.harness.HostedMember;
import kv.shell.command.Kvsh.Source;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the commands of kvsh that read or restore earlier revisions. Each test has its own folder.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class UndoIT {

    private static final String TIME = ".* [-0-9]{10} [:0-9]{8}.*\n";

    @AutoClose
    private final EmbeddedKvsh shell = new EmbeddedKvsh(Source.TERMINAL);
    @AutoClose
    private final EmbeddedKvsh script = new EmbeddedKvsh(Source.SCRIPT);
    @AutoClose
    private HostedMember server;
    private String endpoint;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        server = HostedMember.start(data, "--bcrypt-cost=4");
        endpoint = server.clientUrl().toString();
    }

    private CommandResult run(EmbeddedKvsh kvsh, String line, String answer) {
        return kvsh.run(List.of(line.strip().split(" ")),
                Map.of("ETCDCTL_ENDPOINTS", endpoint), answer);
    }

    private String ok(String line) {
        CommandResult ended = run(script, line, "");
        assertEquals(0, ended.exitCode(), ended::toString);
        return ended.out();
    }

    /// Returns the revision of the put.
    private long put(String arguments) {
        return Long.parseLong(ok("put -w json " + arguments)
                .replaceFirst("(?s).*\"revision\":([0-9]+).*", "$1"));
    }

    private static void assertMatches(String pattern, String text) {
        assertTrue(text.matches(pattern), text);
    }

    @Test
    void aRangeDeletionPrintsItsUndoWhichLeavesLaterChanges() {
        put("/undo/a 1");
        long before = put("/undo/b 1");
        String undo = "revert /undo/ --prefix @" + before + " @" + (before + 1);
        assertEquals(new CommandResult(0, "2\n", "To undo: " + undo + "\n"),
                run(shell, "del /undo/ --prefix", "yes"));
        put("/undo/b 2");
        assertMatches((before + 1) + " +deleted 2 keys, first /undo/a" + TIME.stripTrailing()
                + "  127.0.0.1:[0-9]+\n", ok("log /undo/ --deletions @" + before));
        assertMatches(".*  KV/DeleteRange /undo/\\*: 2 keys at revision " + (before + 1) + "\n",
                ok("audit --limit 1"));
        assertMatches("(?s).*\n127.0.0.1 .*\n/undo/ .*", ok("top --clients"));

        CommandResult declined = run(shell, undo, "no");
        assertTrue(declined.err().contains("Keys: 1 restored, 1 changed later (preview"));
        assertEquals("", ok("get /undo/a"));
        CommandResult accepted = run(shell, undo, "yes");
        assertEquals(1, accepted.exitCode());
        assertEquals("changed later  /undo/b\nKeys: 1 restored, 1 changed later\n", accepted.out());
        assertEquals("/undo/a\n1\n/undo/b\n2\n", ok("get /undo/ --prefix"));
    }

    @Test
    void statusPrintsTheUndoOfADeletedPrefixUntilTheSpaceIsReclaimed() {
        IntStream.range(0, 10).forEach(key -> put("/lost/" + key + " 1"));
        ok("del /lost/ --prefix");
        String undo = ok("status").replaceFirst("(?s).*deleted 10 keys.*(revert .*)", "$1");
        assertEquals("Keys: 10 restored\n", ok(undo));
        assertMatches("(?s).*no alarms.\n", ok("status"));

        ok("del /lost/ --prefix");
        assertTrue(run(shell, "reclaim", "no").err().contains("nothing was changed"));
        assertMatches("(?s).*deleted 10 keys.*", ok("status"));
        assertMatches("The history begins .*\ndefault has released .*\n", ok("reclaim"));
        assertMatches("(?s).*no alarms.\n", ok("status"));
    }

    @Test
    void aScriptReplacesCurrentValuesOnlyIfItNamesTheEndOrAgrees() {
        long good = put("/script/a good");
        long bad = put("/script/a bad");

        CommandResult refused = run(script, "revert /script/ @" + good, "");
        assertTrue(refused.err().endsWith("revert /script/ @" + good + " @" + bad + "\n"));
        assertEquals("set back       /script/a\nKeys: 1 set back (dry run, nothing was changed)\n",
                ok("revert /script/ --dry-run @" + good));
        assertEquals("Keys: 1 set back\n", ok("revert /script/ --yes @" + good));
    }

    @Test
    void aKeyReturnsWithItsLeaseButNotAfterItsEnd() {
        String lease = ok("lease grant 600").split(" ")[1];
        String revert = "revert /leased @" + put("/leased 1 --lease " + lease);
        ok("del /leased");
        assertEquals("OK\n", ok(revert));
        ok("lease revoke " + lease);
        assertEquals("", ok("get /leased"));

        assertTrue(run(script, revert, "").err().contains("--permanent"));
        assertEquals("OK\n", ok(revert + " --permanent"));
    }

    @Test
    void noCommandBringsBackOrCopiesTheKeyOfALock(@TempDir Path folder) {
        String lease = ok("lease grant 600").split(" ")[1];
        String lock = "/locked/job/" + Long.toHexString(Long.parseLong(lease, 16));
        put("/locked/a 1");
        long held = put(lock + " x --lease " + lease);
        ok("export /locked/ " + folder.resolve("keys"));
        assertEquals("lock     " + lock + "\nKeys: 1 new, 1 lock\n", ok("cp -r /locked /twin"));
        assertEquals(1, run(script, "mv " + lock + " /twin/job/", "").exitCode());
        ok("lease revoke " + lease);

        for (String command : List.of("revert /locked/ @" + held, "revert " + lock + " @" + held,
                "import " + folder.resolve("keys"))) {
            CommandResult result = run(script, command, "");
            assertTrue(result.output().contains(lock), result::toString);
            assertMatches("(?s)(?!.*--(permanent|no-leases)).*", result.output());
            run(script, command + (command.startsWith("i") ? " --no-leases" : " --permanent"), "");
        }
        assertEquals("/locked/a\n1\n", ok("get /locked/ --prefix"));
    }

    @Test
    void aKeyThatWasDeletedSinceStaysDeleted(@TempDir Path folder) {
        put("/since/a 1");
        long before = put("/since/b 1");
        ok("export /since/ " + folder.resolve("keys"));
        ok("del /since/ --prefix");
        put("/since/b 2");
        ok("del /since/b");

        assertEquals("changed later  /since/b\nKeys: 1 restored, 1 changed later\n",
                run(script, "revert /since/ @" + before + " @" + (before + 1), "").out());
        String update = "import --update " + folder.resolve("keys");
        assertEquals("deleted since /since/b\nKeys: 1 already there, 1 deleted since\n",
                run(script, update, "").out());
        ok("compact @" + put("/since-other 1"));
        assertMatches("(?s)maybe deleted /since/b\n.*", run(script, update, "").out());
        assertEquals("", ok("get /since/b"));
    }

    @Test
    void theValueThatACompactionHasKeptIsListedAndCanBeRestored() {
        long good = put("/kept good");
        ok("compact @" + put("/kept-other 1"));
        long bad = put("/kept bad");

        assertMatches(bad + " +\"bad\"" + TIME + good + " +\"good\"" + TIME + "Changes .*\n",
                ok("log /kept"));
        ok("revert /kept " + good);
        assertEquals("/kept\ngood\n", ok("get /kept"));
    }

    @Test
    void commandsReadAtARevisionOrATime() {
        String then = " @" + put("/at/x/old 1");
        ok("del /at/x/old");
        put("/at/new 1");

        for (String command : List.of("get --prefix", "tree", "export", "bigkeys")) {
            assertMatches("(?s)(?!.*new).*old.*", ok(command + " /at/" + then));
        }
        assertEquals("x/\n", ok("ls /at/" + then));
        assertMatches("(?s).* 1 key  /at/x/\n.* 1 key  /at\n", ok("du /at" + then));
        assertMatches("@0s is revision [0-9]+\\.\n", run(script, "get /at/new @0s", "").err());
        assertTrue(run(script, "ls /at/ @1d", "").err().contains("name a revision instead"));
        assertEquals(128, run(script, "export /at/ @7x", "").exitCode());
    }

    @Test
    void spaceIsDividedIntoValuesAndHistory() {
        put("/du/a/k " + "x".repeat(93));
        put("/du/a/k " + "x".repeat(93));
        put("/du/a/k xxx");
        put("/du/b/k xxx");
        ok("del /du/b/k");

        assertEquals(List.of("prefix,keys,bytes,history_bytes", "/du/a/,1,10,200", "/du/b/,0,0,17",
                "/du/,1,10,217"), ok("du /du/ --history -w csv").lines().toList());
        assertMatches("(?s).*200 B +/du/a/k\n.*Most of it is history.*", ok("du /du --history"));
    }

    @Test
    void ordinaryUsersListTheWayToTheirKeys() {
        long created = put("/own/ann/a 1");
        put("/own/bob/a 1");
        List.of("user add root:secret", "user grant-role root root", "user add ann:secret",
                "role add ann", "role grant-permission ann read /own/ann/ --prefix",
                "user grant-role ann ann", "auth enable").forEach(this::ok);
        try {
            assertEquals("(top)\n/own/\nann/\na\n",
                    ok("tree --user ann:secret").replaceAll("[^\\p{Graph}\n]", ""));
            assertMatches("[0-9]+ +\"1\"" + TIME,
                    ok("log /own/ann/a --user ann:secret").replaceFirst("Changes .*\n", ""));
            assertTrue(run(script, "revert /own/ann/ --dry-run --user ann:secret @" + (created - 1),
                    "").err().contains("permission denied"));
        } finally {
            ok("auth disable --user root:secret");
        }
    }
}
