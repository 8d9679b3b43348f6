package kv.integration.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The results that [TroubleIT] expects. The README of `tests/golden/etcdctl/trouble` has the
/// formats.
///
/// @param etcdctlRows the recorded results of etcdctl
/// @param kvshRules the results of kvsh where it differs from etcdctl, and for commands that only
///     kvsh has
record ExpectedResults(List<Row> etcdctlRows, List<Row> kvshRules) {

    static final Path FOLDER =
            Path.of(System.getProperty("kvd.root"), "tests/golden/etcdctl/trouble");
    static final Path ETCDCTL_FILE = FOLDER.resolve("etcdctl.tsv");

    /// One line of `etcdctl.tsv` or `kvsh.tsv`.
    ///
    /// @param reason the quotation from `docs/reference/differences.md` that explains a difference;
    ///     empty for a command that etcdctl does not have
    record Row(String faultPattern, String usePattern, String result, String reason) {
        boolean covers(CommandFault trouble, CommandUse use) {
            return trouble.name().matches(faultPattern) && use.name().matches(usePattern);
        }
    }

    static ExpectedResults read() throws IOException {
        return new ExpectedResults(rows(ETCDCTL_FILE), rows(FOLDER.resolve("kvsh.tsv")));
    }

    private static List<Row> rows(Path file) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> line.matches("[^#].*"))
                .map(line -> (line + "\t").split("\t", -1))
                .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3])).toList();
    }

    /// kvsh's rule for a fault and a command. Only a rule with a reason can overrule etcdctl's
    /// result.
    Optional<Row> rule(CommandFault trouble, CommandUse use) {
        return kvshRules.stream()
                .filter(rule -> rule.reason().isEmpty() == CommandUse.KVSH_ONLY_USES.contains(use))
                .filter(rule -> rule.covers(trouble, use)).findFirst();
    }

    /// The expected result for a fault and a command; empty if neither file has a result.
    String expected(CommandFault trouble, CommandUse use) {
        return Stream.concat(rule(trouble, use).stream(),
                        etcdctlRows.stream().filter(row -> row.covers(trouble, use)))
                .map(Row::result).findFirst().orElse("");
    }
}
