package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kv.api.spi.client.ClientOptions;
import kv.shell.command.Kvsh;
import kv.shell.line.Command;
import kv.shell.line.QuotingLoss;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the shell tells users where they are, and which commands there are.
@Timeout(60)
class GuidanceTest {

    private final TestShell shell = new TestShell();

    @Test
    void guidesToTheCommands() {
        shell.run("rm; history; memer; quux; help");
        assertEquals(List.of("\tdel", "\tlog", "\tmember"),
                shell.printed().lines().filter(line -> line.startsWith("\t")).toList());
        shell.assertPrinted("\nFolders:\n  ");
    }

    @Test
    void thePromptKeepsTheEnvironmentInADeepFolder() {
        shell.session.connection().target(ClientOptions.to(List.of("a:1")), Duration.ZERO);
        shell.session.place().enter("/deep".repeat(10));
        try (Prompt prompt = new Prompt(shell.session, "production")) {
            assertTrue(prompt.text(80).startsWith("production /deep"));
        }
    }

    @ParameterizedTest
    @CsvSource({"'', app@a:1", "--user ann:secret, ann@a:1", "--auth-jwt-token t, a:1"})
    void thePromptShowsTheUserOfACertificateUnlessAnotherCounts(String flags, String start) {
        shell.certificateUser = Optional.of("app");
        shell.run("get a --endpoints a:1 " + flags);
        try (Prompt prompt = new Prompt(shell.session, "")) {
            var text = new CompletableFuture<String>();
            prompt.refresh(() -> text.complete(prompt.text(80)));
            assertTrue(text.join().startsWith(start), text.join());
        }
    }

    @Test
    void theHelpIsOneScreenThatBeginsWithTheCommands() {
        shell.run("help");
        assertTrue(shell.printed().matches("Keys:\n  put get (.{0,79}\n){1,22}"), shell.printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            put a C:\\temp                | a backslash before a letter was dropped
            put a {"a":yes}               | its quotes were dropped
            put a {"a":"\\"","b":None}    | its quotes were dropped
            get /f                        | /f is a folder
            del /f/                       | del --prefix deletes them.
            del /f                        | deletes them if you add the last /
            del web-*                     | A * is no pattern
            role grant-permission r read /svc/*          | A * is no pattern
            role grant-permission r read /svc/* --prefix | A * is no pattern
            role grant-permission r read /svc/           | add --prefix
            user add a --no-password --new-user-password b | so no password works
            get /g                        | There is no key /g.
            get web-*                     | use --prefix or find
            get /g --prefix               | no keys in this range
            get /f/ --prefix --count-only | 2
            get --what                    | Run 'help get' for usage
            find b /f/                    | "/f/b\\xff"
            find z /f/                    | No match in 2 keys
            """)
    void saysWhatHasHappened(String command, String hint) {
        shell.run(command);
        shell.assertPrinted(hint);
    }

    @Test
    void aScriptGetsNoHints() {
        shell.source = Kvsh.Source.SCRIPT;
        shell.run("del /f/; role grant-permission r read /svc/*");
        assertEquals("0\nRole r updated\n", shell.printed());
    }

    @Test
    void aScriptWarnsOfADroppedBackslashToo() {
        assertEquals(Set.of(QuotingLoss.BACKSLASH),
                Command.at("put a C:\\temp", 0, Map.of(), false).losses());
    }

    @Test
    void saysNothingAboutIntendedQuotesOrInFormatsForPrograms() {
        shell.run("put a\\ b 'C:\\temp'; put a {'\"a\"':1}; put a [\"\\n\"]; get /g -w jsonl");
        assertEquals("OK\nOK\nOK\n", shell.printed());
    }
}
