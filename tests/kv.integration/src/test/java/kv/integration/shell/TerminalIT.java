package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import kv.harness.HostedMember;
import kv.harness.LinkedImage;
import kv.integration.screen.TerminalScreen;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uses the interactive shell in a real terminal. `-Dkvd.rewrite=true` records the first test as
/// `docs/kvsh-session.svg`.
@Tag("long")
class TerminalIT {

    @AutoClose
    private static HostedMember server;
    private static String endpoint;

    @TempDir
    private Path home;

    private final Recording recording = new Recording();
    private TerminalScreen screen;

    @BeforeAll
    static void startServer(@TempDir Path directory) throws IOException {
        server = HostedMember.start(directory.resolve("data"));
        endpoint = server.clientUrl().getAuthority();
    }

    @AfterEach
    void closeTerminal() throws IOException {
        if (screen != null) {
            screen.close();
        }
    }

    private void start(String variables) throws IOException {
        screen = TerminalScreen.start(home, "KVSH_ENVIRONMENT=demo NO_COLOR= PAGER= " + variables
                + " " + LinkedImage.BUILT.resolve("bin/kvsh") + " --endpoints " + endpoint
                + " --command-timeout 1m --dial-timeout 1m");
    }

    /// Enters a line, and waits for the end of its output and the next prompt.
    private void enter(String line, String end) throws IOException {
        screen.type(line, "Enter");
        screen.awaitPrompt(end);
        capture();
    }

    private void ask(String line, String question) throws IOException {
        screen.type(line, "Enter");
        screen.awaitEnd(question);
        capture();
    }

    private void complete(String typed, String completed) throws IOException {
        screen.type(typed);
        screen.await(typed);
        capture();
        screen.complete(completed);
        capture();
    }

    private void capture() throws IOException {
        recording.add(screen.colored());
    }

    @Test
    void completesKeysAndAsksBeforeItDeletes() throws IOException {
        start("");
        screen.resize(Recording.COLUMNS, Recording.ROWS);
        screen.awaitPrompt("");
        enter("status", "Healthy. One member (default), no alarms.");
        enter("put /app/staging/db db1; put /app/staging/replicas 2", "OK\nOK");
        screen.await("demo leader @");
        enter("cp -r /app/staging /app/prod", "Keys: 2 new");
        enter("cd /app; tree", "    └── replicas");
        complete("get pr", "> get prod/");
        screen.type("r");
        screen.complete("> get prod/replicas [RANGE_END]");
        capture();
        enter("", "/app/prod/replicas\n2");
        ask("txn", "compare>");
        screen.type("value(\"prod/replicas\") = \"2\"", "Enter");
        ask("", "then>");
        screen.type("put prod/replicas 5", "Enter");
        ask("", "else>");
        enter("", "SUCCESS\n\nOK");
        enter("diff staging/ prod/", "-2\n+5");
        screen.type("log prod/replicas", "Enter");
        screen.await("\"2\"  20"); // the value and its time
        screen.awaitPrompt("");
        capture();
        ask("del prod/ --prefix",
                "Delete 2 keys, such as \"/app/prod/db\", \"/app/prod/replicas\"? (yes/no)");
        enter("no", "nothing was deleted");
        enter("du", "4 keys  /app/");
        screen.type("C-d");
        screen.await("left with code 0");
        if (Boolean.getBoolean("kvd.rewrite")) {
            Files.writeString(Path.of(System.getProperty("kvd.root"), "docs", "kvsh-session.svg"),
                    recording.image());
        }
    }

    @Test
    void keepsEarlyAndPastedLinesAndAHistoryWithoutSecrets() throws IOException {
        start("NO_COLOR=1");
        enter("put early 1", "OK");
        screen.paste("put pasted 'a\nb'\nget pasted");
        enter("", "pasted\na\nb");
        enter("get early --user ann:hidden", "early\n1");
        screen.type("C-r", "early");
        enter("", "put early 1\nOK");
        screen.paste("txn --dryrun\n\nput early 2\n\n");
        enter("", "The other pasted lines were not run.");
        assertFalse(screen.colored().contains("\u001b"), screen.colored());
        screen.type("C-d");
        screen.await("left with code 1");

        Path history = home.resolve(".kvsh_history");
        assertTrue(Files.readString(history).contains("put early 1"));
        assertFalse(Files.readString(history).contains("hidden"));
        assertEquals("rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(history)));
    }

    @Test
    void ctrlCEndsTheLineButNeitherTheShellNorItsJobs() throws IOException {
        start("");
        enter("put job one", "OK");
        enter("watch job --rev 1 &", "PUT\njob\none");
        ask("watch job --rev 1; del job", "del job\nPUT\njob\none");
        screen.type("C-c");
        screen.awaitPrompt("");
        enter("get job; jobs", "job\none\n[1] watch job --rev 1");
        screen.type("fg", "Enter");
        screen.await("\nwatch job --rev 1");
        screen.type("C-c");
        screen.awaitPrompt("[1] ended: watch job --rev 1");
        for (int line = 0; line < 10; line++) {
            screen.type("line" + line);
            screen.awaitEnd("line" + line);
            screen.type("C-c");
            screen.awaitPrompt("line" + line);
        }
    }

    @Test
    void fitsPagerAndTablesToTheSizeOfTheTerminal() throws IOException {
        start("PAGER='sed s/^/paged:/'");
        Path value = Files.writeString(home.resolve("value"), "line\n".repeat(30) + "last");
        enter("put tall < " + value + "; get tall", "line\nlast");
        enter("get tall --keys-only -w table", "┘");
        screen.resize(40, 20);
        // The new size reaches the shell a moment later.
        screen.repeatUntil("paged:last", "get tall", "Enter");
        screen.type("get tall --keys-only -w table", "Enter");
        screen.await("     VERSION │ 1");
    }

    @Test
    void editsTransactionsAndValues() throws IOException {
        start("VISUAL='sed -i s/old/new/'");
        enter("put draft old; edit draft; get draft", "draft\nnew");
        ask("txn --dry-run", "compare>");
        screen.type("alue(\"draft\") = \"new\"", "Enter", "Enter", "del draft", "Enter", "Enter",
                "Enter");
        screen.await("Error: line 1: malformed comparison");
        screen.awaitEnd("else>");
        screen.type("Up", "Up", "Up", "Up", "C-a", "v");
        enter("", "nothing was changed)\ndel \"draft\": 1 deleted: \"draft\"");
        ask("txn; del draft", "compare>");
        ask("", "then>");
        ask("del draft", "del draft\nthen>");
        screen.type("C-c");
        screen.awaitPrompt("canceled, nothing was changed");
        screen.paste("txn &\n\ndel draft\n\n");
        enter("", "The other pasted lines were not run.");
        enter("get draft", "draft\nnew");
    }

    @Test
    void editAsksBeforeItSavesBrokenJson() throws IOException {
        start("VISUAL='sed -i s/1/x/\\;t\\;s/x/2/'");
        ask("put mended [1]; edit mended; get mended", "(EDIT/save/quit)");
        enter("", "mended\n[2]");
        ask("put broken [1]; edit broken; get broken", "(EDIT/save/quit)");
        enter("save", "broken\n[x]");
    }

    @Test
    void editAsksBeforeItOpensABinaryValue() throws IOException {
        start("VISUAL='sed -i s/.blue/green/'");
        ask("put raw $'\\x04blue'; edit raw", "Edit it anyway? (yes/no)");
        enter("no", "nothing was changed");
        ask("edit raw; get raw", "Edit it anyway? (yes/no)");
        enter("yes", "raw\ngreen");
    }

    @Test
    void editAsASingleCommandKeepsTheTextAfterQuit() throws IOException {
        start("VISUAL='f() { echo $1 >~/name; echo a: b: c >$1; }; f'"
                + " sh -c 'exec \"$@\" edit new.yml' sh");
        screen.awaitEnd("(EDIT/save/quit)");
        screen.type("quit", "Enter");
        screen.await("nothing was changed; your text is in");
        Path kept = Path.of(Files.readString(home.resolve("name")).strip());
        assertEquals("a: b: c\n", Files.readString(kept));
        Files.delete(kept);
    }

    @Test
    void sigtermAtThePromptEndsTheShellAfterItsJobs() throws IOException {
        start("sh -c 'echo $$ >~/pid; exec \"$@\"' sh");
        screen.type("lock held &", "Enter");
        screen.await("held/");
        ProcessHandle.of(Long.parseLong(Files.readString(home.resolve("pid")).strip()))
                .orElseThrow().destroy();
        screen.await("left with code 143");
        assertTrue(screen.text().contains("[1] ended: lock held"), screen.text());
    }

    @Test
    void worksOnADumbTerminal() throws IOException {
        start("TERM=dumb");
        screen.type("put dumb 1; get dumb", "Enter");
        screen.await("OK\ndumb\n1");
    }
}
