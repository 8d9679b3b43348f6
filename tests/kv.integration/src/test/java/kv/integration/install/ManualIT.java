package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the man pages and completions of the image, and the generated pages of the manual.
class ManualIT {

    private static final Path SHARE = LinkedImage.BUILT.resolve("share");

    /// A bash script that calls the completion function as bash does: with the words up to the
    /// cursor.
    private static final String COMPLETE = """
            . "$1"
            shift
            COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
            _$1
            echo "${COMPREPLY[*]}"
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '>', textBlock = """
            kvsh lo                       > lock log locks
            kvsh lease ?                  > grant keep-alive list revoke timetolive
            kvsh --endpoints a:1 lease gr > grant
            kvsh put --prev               > --prev-kv
            kvsh get --print-value-only g >
            kvsh get -w ? > simple fields json table protobuf jsonl yaml csv spreadsheet decoded
            kvsh get --write-out = j      > json jsonl
            kvsh get --cacert ?           >
            kvd s                         > snapshot
            kvd snapshot re               > restore
            kvd --data                    > --data-dir
            kvd --log-format ?            > json console
            kvd gateway start --listen    > --listen-addr
            kvd completion ?              > bash zsh fish powershell
            """)
    void bashCompletes(String typed, String expected) throws Exception {
        ExternalProgram.require("bash", "bash");
        List<String> words = Arrays.stream(typed.split(" "))
                .map(word -> word.equals("?") ? "" : word).toList();
        String out = ExternalCommand.of("bash", "-c", COMPLETE, "bash").run(
                SHARE.resolve("bash-completion/completions/" + words.getFirst()), words).output();
        assertEquals(expected == null ? "" : expected, out.strip());
    }

    /// `-Dkvd.rewrite=true` writes the pages.
    @ParameterizedTest
    @CsvSource({"kvd, flags.md", "kvd, kvd-commands.md", "kvsh, kvsh-commands.md"})
    void theGeneratedPagesAreCurrent(String program, String name, @TempDir Path folder)
            throws IOException {
        ExternalCommand.of(LinkedImage.BUILT.resolve("bin/" + program)).succeed("manual", folder);
        String generated = Files.readString(folder.resolve("doc/kvd/docs/reference/" + name));
        Path page = Path.of(System.getProperty("kvd.root"), "docs/reference", name);
        if (Boolean.getBoolean("kvd.rewrite")) {
            Files.writeString(page, generated);
        }
        assertEquals(generated, Files.readString(page), "run this test with -Dkvd.rewrite=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kvd", "kvsh"})
    void manPagesContainOnlyKnownRequests(String program) throws IOException {
        List<String> page = Files.readAllLines(SHARE.resolve("man/man1/" + program + ".1"));
        assertEquals(".TH " + program.toUpperCase() + " 1", page.getFirst());
        assertEquals(List.of(), page.stream().filter(line -> line.matches("[.'].*"))
                .filter(line -> !line.matches("\\.(TH|SH|SS|TP|PP|RS|RE|nf|fi)( .*)?")).toList());
        assertTrue(page.size() > 100, "short: " + page.size());
    }
}
