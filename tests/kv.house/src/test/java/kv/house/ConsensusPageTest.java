package kv.house;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that `docs/internals/consensus.md` names a test for each departure from etcd, and for
/// each safety check ("guard") of the Spin model.
class ConsensusPageTest {

    private static final String PAGE =
            text(Repository.root().resolve("docs/internals/consensus.md"));

    @Test
    void theTestsThatItNamesExist() {
        Findings findings =
                new Findings("docs/internals/consensus.md names a test that does not exist");
        for (MatchResult test : matches("`(\\w+Test)(?:\\.(\\w+))?`", PAGE)) {
            String method = test.group(2) == null ? "" : " " + test.group(2) + "(";
            findings.addIf(Source.ALL.stream().map(Source::file).noneMatch(file ->
                    file.endsWith(test.group(1) + ".java") && text(file).contains(method)),
                    test.group());
        }
        Path scenarios = Repository.root().resolve("kv.raft/src/test/resources/kv/raft/scenarios");
        for (MatchResult scenario : matches("`(\\w+\\.txt)`", PAGE)) {
            findings.addIf(!Files.exists(scenarios.resolve(scenario.group(1))), scenario.group());
        }
        findings.assertNone();
    }

    @Test
    void eachGuardOfTheModelHasAScenarioOnTheRealCode() {
        Findings findings =
                new Findings("add the guard and its test to docs/internals/consensus.md");
        String model = text(Repository.root().resolve("tests/kv.mutation/model/proposals.pml"));
        for (MatchResult guard : matches("#define (\\w+) [1-9]", model)) {
            findings.addIf(matches("`" + guard.group(1) + "`.*Test\\.", PAGE).isEmpty(),
                    guard.group(1));
        }
        findings.assertNone();
    }

    private static List<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().toList();
    }

    private static String text(Path file) {
        return String.join("\n", Repository.lines(file));
    }
}
