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
/// @param recorded the cells of etcdctl
/// @param rules what kvsh does instead, and with its own commands
record TroubleRecord(List<Row> recorded, List<Row> rules) {

    static final Path FOLDER =
            Path.of(System.getProperty("kvd.root"), "tests/golden/etcdctl/trouble");
    static final Path ETCDCTL = FOLDER.resolve("etcdctl.tsv");

    /// A line of a file.
    ///
    /// @param reason words of `docs/differences.md`; empty for a command that etcdctl lacks
    record Row(String troubles, String uses, String result, String reason) {
        boolean covers(Trouble trouble, Use use) {
            return trouble.name().matches(troubles) && use.name().matches(uses);
        }
    }

    static TroubleRecord read() throws IOException {
        return new TroubleRecord(rows(ETCDCTL), rows(FOLDER.resolve("kvsh.tsv")));
    }

    private static List<Row> rows(Path file) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> line.matches("[^#].*"))
                .map(line -> (line + "\t").split("\t", -1))
                .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3])).toList();
    }

    /// The rule for a cell. Only one with a reason can overrule etcdctl.
    Optional<Row> rule(Trouble trouble, Use use) {
        return rules.stream().filter(rule -> rule.reason().isEmpty() == Use.OWN.contains(use))
                .filter(rule -> rule.covers(trouble, use)).findFirst();
    }

    /// The result of a cell; empty if neither file has one.
    String expected(Trouble trouble, Use use) {
        return Stream.concat(rule(trouble, use).stream(),
                        recorded.stream().filter(row -> row.covers(trouble, use)))
                .map(Row::result).findFirst().orElse("");
    }
}
