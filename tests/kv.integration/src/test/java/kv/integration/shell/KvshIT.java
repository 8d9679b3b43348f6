package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.text.EtcdReleases;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.integration.screen.TerminalScreen;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `bin/kvsh` of the image with `bin/kvd`.
@Tag("slow")
class KvshIT {

    @TempDir
    private static Path directory;

    @AutoClose
    private static ProcessMember server;

    @BeforeAll
    static void startServer() throws IOException {
        server = ProcessMember.kvd(directory.resolve("data"));
        server.start("--listen-client-urls",
                server.clientUrl() + ",unix://" + directory.resolve("socket"));
    }

    @Test
    void putsAndGetsLikeEtcdctl() throws Exception {
        assertEquals(new CommandResult(0, "OK\n", ""), kvsh("", "put", "one", "1"));
        assertEquals(new CommandResult(0, "one\n1\n", ""), kvsh("", "get", "one"));
        assertEquals(new CommandResult(0, "OK\n", ""), kvsh("from\nstdin", "put", "two"));
        assertEquals(new CommandResult(0, "from\nstdin\n", ""),
                kvsh("", "get", "two", "--print-value-only"));
        assertEquals(new CommandResult(0, "1\n", ""), kvsh("", "del", "two"));
    }

    @Test
    void editWarnsWithoutATerminalAndNamesTheFileByItsSyntax() throws Exception {
        kvsh("[1,\r\n2]", "put", "edited");
        String editor = "f() { echo ${1##*.}; printf '[1\\r\\n2]\\r\\n' >$1; }; f";
        assertEquals(new CommandResult(0, "json\nOK\n",
                        "Warning: This is not JSON at line 2: expected a comma or ].\n"),
                at(endpoint()).withEnv("VISUAL", editor).withInput("quit\n").run("edit", "edited"));
        assertEquals("[1\r\n2]", server.rpc().get("edited"));
    }

    private CommandResult editBlueToGreen(Object... arguments) throws Exception {
        return at(endpoint()).withEnv("VISUAL", "sed -i s/blue/green/").run(arguments);
    }

    @Test
    void editRefusesAKubernetesObjectUnlessForced() throws Exception {
        server.rpc().put("object", "k8s\0\22\4blue");
        CommandResult refused = editBlueToGreen("edit", "object");
        assertEquals(1, refused.exitCode());
        assertTrue(refused.err().contains("kubectl edit"), refused.err());
        assertEquals("k8s\0\22\4blue", server.rpc().get("object"));
        assertEquals(new CommandResult(0, "OK\n", ""),
                editBlueToGreen("edit", "object", "--force"));
        assertEquals("k8s\0\22\4green", server.rpc().get("object"));
    }

    @Test
    void editAdvisesDecodingOnlyForAnObjectThatKvshCanDecode() throws Exception {
        server.rpc().put("pod", "k8s\0\n\11\n\2v1\22\3Pod\22\5\n\3\n\1a");
        server.rpc().put("secret", "k8s:enc:aescbc:v1:key1:blue");
        String pod = editBlueToGreen("edit", "pod").err();
        assertTrue(pod.contains("\nget -w decoded shows the object"), pod);
        String secret = editBlueToGreen("edit", "secret").err();
        assertTrue(secret.endsWith("kubectl edit.\nedit --force opens its bytes.\n"), secret);
    }

    @Test
    void editRefusesABinaryValueWithoutATerminalUnlessForced() throws Exception {
        server.rpc().put("binary", "\4blue");
        CommandResult refused = editBlueToGreen("edit", "binary");
        assertEquals(1, refused.exitCode());
        assertTrue(refused.err().contains("edit --force"), refused.err());
        assertEquals("\4blue", server.rpc().get("binary"));
        assertEquals(new CommandResult(0, "OK\n", ""),
                editBlueToGreen("edit", "binary", "--force"));
        assertEquals("\4green", server.rpc().get("binary"));
    }

    @Test
    void findsAPatternInAnyCase() throws Exception {
        server.rpc().put("found/db", "Postgres.internal");
        assertEquals("found/db\n", kvsh("", "find", "-iE", "^post.*l$", "--values").out());
        assertEquals(128, kvsh("", "find", "-E", "(").exitCode());
    }

    @Test
    void readsTransactionsFromStandardInput() throws Exception {
        kvsh("", "put", "t", "1");
        assertEquals(new CommandResult(0, "SUCCESS\n\nOK\n\nu\n2\n", ""),
                kvsh("value(\"t\") = \"1\"\n\nput u 2\nget u\n\nput v 3\n\n", "txn"));
    }

    @Test
    void hasTheExitCodesOfEtcdctl() throws Exception {
        assertEquals(new CommandResult(128, "",
                        "Error: get command needs one argument as key and an optional argument as"
                                + " range_end\n"), kvsh("", "get"));
        assertEquals(4, kvsh("", "get", "one", "-w", "bogus").exitCode());
        assertEquals(3, kvsh("garbage\n", "txn").exitCode());
        assertEquals(new CommandResult(1, "", "Error: etcdserver: key not found\n"),
                kvsh("", "put", "nowhere", "--ignore-value"));
        assertEquals(new CommandResult(128, "",
                "Error: lock takes a lock name argument and an optional"
                + " command to execute\n"), kvsh("", "lock"));
        assertEquals(new CommandResult(1, "", "Error: unknown command \"xyzzy\" for \"kvsh\"\n"
                + "Run 'kvsh --help' for usage.\n"), kvsh("", "xyzzy"));
    }

    @Test
    void showsTheStatusOfMembers() throws Exception {
        assertTrue(kvsh("", "member", "list").out().contains(", started, default, "));
        assertTrue(kvsh("", "endpoint", "status", "-w", "table").out()
                .contains(" " + EtcdReleases.NEWEST + " │"));
        assertTrue(kvsh("", "endpoint", "health").out().contains(" is healthy: "));
        assertTrue(kvsh("", "endpoint", "hashkv", "-w", "json").out().contains("\"hash\":"));
    }

    @Test
    void renewsALeaseUntilItIsRevoked() throws Exception {
        String id = kvsh("", "lease", "grant", "600").out().split(" ")[1];
        assertEquals("lease " + id + " keepalived with TTL(600)\n",
                kvsh("", "lease", "keep-alive", "--once", id).out());
        assertEquals("lease " + id + " revoked\n", kvsh("", "lease", "revoke", id).out());
        assertEquals(new CommandResult(0, "lease " + id + " expired or revoked.\n", ""),
                kvsh("", "lease", "keep-alive", id));
        assertEquals(2, kvsh("", "lease", "keep-alive", "--once", id).exitCode());
    }

    @Test
    void runsACommandForEachEventAndExitsWithItsError() throws Exception {
        kvsh("", "put", "watched", "one two");
        CommandResult ended = kvsh("", "watch", "watched", "--rev", "1", "--", "sh", "-c",
                "echo $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_KEY $ETCD_WATCH_VALUE; exit 3");

        assertEquals(1, ended.exitCode(), ended.toString());
        assertTrue(ended.out().startsWith("PUT\nwatched\none two\n"
                + "\"PUT\" \"watched\" \"one two\"\n"), ended.out());
        assertTrue(ended.err().endsWith(" error (exit status 3)\n"), ended.err());
        assertEquals(128, kvsh("", "watch").exitCode());
        assertEquals(3, kvsh("watch watched\nprogress\n", "watch", "-i").exitCode());
    }

    @Test
    void tellsACommandTheRevisionOfItsEvent() throws Exception {
        kvsh("", "-c", "put counted 1; put counted 2");
        String created = kvsh("", "get", "counted", "-w", "fields").out()
                .replaceFirst("(?s).*\"CreateRevision\" : (\\d+).*", "$1");
        CommandResult ended = kvsh("", "watch", "counted", "--rev", "1", "--", "sh", "-c",
                "echo at $ETCD_WATCH_REVISION; exit 3");

        assertTrue(ended.out().endsWith("at " + created + "\n"), ended.out());
    }

    @Test
    void reportsAMissingServerInOneLine() throws Exception {
        // A port that is bound, but where nothing listens.
        try (ReservedPorts unused = new ReservedPorts()) {
            String address = "127.0.0.1:" + unused.reserve();

            assertEquals(new CommandResult(1, "",
                    "Error: no server responds at " + address + ": start"
                    + " one with kvd, or name one with --endpoints or ETCDCTL_ENDPOINTS\n"),
                    at(address).run("get", "one"));
        }
    }

    @Test
    void reachesAUnixSocket() throws Exception {
        assertEquals(new CommandResult(0, "OK\n", ""),
                at("unix://" + directory.resolve("socket")).run("put", "s", "1"));
    }

    @Test
    void saysThatAHostIsUnknown() throws Exception {
        // DNS is not asked for a name with an empty label.
        assertTrue(at("a..b:1").run("get", "a").err()
                .contains(" (lookup a..b: no such host): "));
    }

    @Test
    void escapesControlCharactersOnATerminalEvenIfTheInputIsNone() throws Exception {
        assertEquals("OK\n", kvsh("\u001b[2J", "put", "screen").out());
        try (var screen = TerminalScreen.start(directory, LinkedImage.BUILT.resolve("bin/kvsh")
                + " --endpoints " + endpoint() + " get screen </dev/null")) {
            screen.awaitEnd("left with code 0");
            assertEquals("screen\n\\x1b[2J\nleft with code 0", screen.text());
        }
    }

    @Test
    void everyCommandHasHelp() throws Exception {
        List<String> commands = List.of("put", "get", "del", "txn", "watch", "compaction",
                "status", "member", "endpoint", "lease", "defrag", "alarm", "version");
        CommandResult ended = kvsh(String.join(" --help\n", commands) + " --help\n");
        assertEquals(0, ended.exitCode());
        for (String command : commands) {
            assertTrue(ended.out().contains("Usage: kvsh " + command + " "), ended.out());
        }
    }

    @Test
    void worksOnFoldersOfKeys() throws Exception {
        Path file = directory.resolve("app.jsonl");
        CommandResult ended = kvsh("""
                put /app/a/host 'db1
                db2'
                put /app/a/port 5432
                put /app/top 1
                cd /app
                cp -r a b
                put b/host 'db1
                db3'
                del b/port
                ls
                tree
                diff a/ b/
                mv -r b c --dry-run
                mv -r b c
                export '' FILE
                del '' --prefix --yes
                import FILE
                diff --file FILE
                du
                bigkeys --limit 1 -w jsonl
                """.replace("FILE", file.toString()), "--keep-going");

        assertEquals("""
                OK
                OK
                OK
                Keys: 2 new
                OK
                1
                a/
                b/
                top
                /app/
                ├── a/
                │   ├── host
                │   └── port
                ├── b/
                │   └── host
                └── top
                --- /app/a/host
                +++ /app/b/host
                @@ -1,2 +1,2 @@
                 db1
                -db2
                +db3
                Only in /app/a/: port
                new      /app/c/host
                Keys: 1 new (dry run, nothing was changed)
                Keys: 1 new
                4 keys written to FILE
                4
                Keys: 4 new
                    33 B          2 keys  /app/a/
                    18 B           1 key  /app/c/
                    60 B          4 keys  /app/
                {"key":"/app/a/host","bytes":18,"version":1,"mod_revision":N}
                """.replace("FILE", file.toString()), ended.out()
                .replaceAll("\trevision \\d+", "").replaceAll("(revision\":)\\d+", "$1N"));
        assertEquals(1, ended.exitCode(), "diff has found a difference");
    }

    @Test
    void replacesValuesOnlyOnRequest() throws Exception {
        Path damaged = Files.writeString(directory.resolve("damaged"),
                "{\"key\":\"/safe/new\",\"value\":\"1\"}\n".repeat(3) + "{\"key\":");
        Path script = Files.writeString(directory.resolve("script"), """
                cd /safe
                put a 1; put b 2; mv a b; mv a old/
                export '' | sed 's/"2"/"edited"/' > $out
                import $out; import $out --update
                import $damaged
                get '' --prefix
                """.replace("\n", "\r\n"), StandardCharsets.UTF_16);

        assertEquals("""
                OK
                OK
                kept     /safe/b
                Keys: 1 kept
                Keys: 1 new
                kept     /safe/b
                Keys: 1 already there, 1 kept
                Keys: 1 changed, 1 already there
                /safe/b
                edited
                /safe/old/a
                1
                """, kvsh("", "--keep-going", "-f", script.toString(),
                        "--set", "damaged=" + damaged,
                        "--set", "out=" + directory.resolve("safe.jsonl")).out());
    }

    private static String endpoint() {
        return server.clientUrl().getAuthority();
    }

    private static CommandResult kvsh(String input, Object... arguments) throws IOException {
        return at(endpoint()).withInput(input).run(arguments);
    }

    private static ExternalCommand at(String endpoint) {
        return LinkedImage.BUILT.kvsh().with("--endpoints", endpoint);
    }
}
