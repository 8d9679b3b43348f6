package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that a scenario's result passes or fails by the rules in the manual.
class ScenarioResultTest {

    private static final Pattern ALLOWANCE =
            Pattern.compile("(?m)^\\| ([^|]+) \\| ([\\d.]+) s \\| [^|]+ \\|$");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Syncs of 0.3 s at a follower              |  0 |  800 |  0 |  300 |
            Syncs of 0.3 s at a follower              |  0 |  801 |  0 |  300 | pause
            Syncs of 1.3 s at all                     |  0 | 9600 |  0 | 9000 | pause
            Running a tenth of the time at the leader |  0 | 2500 |  0 | 1000 |
            Running a tenth of the time at the leader |  0 | 2501 |  0 | 1000 | pause
            Running a tenth of the time at the leader |  1 | 1000 |  0 | 1000 | failed writes
            Syncs of 5 s at the leader                | 15 | 1000 | 11 | 1000 |
            Syncs of 5 s at the leader                | 16 | 1000 | 11 | 1000 | failed writes
            Syncs of 5 s at all                       | 86 | 1000 | 80 | 1000 |
            Syncs of 5 s at all                       | 87 | 1000 | 80 | 1000 | failed writes
            """)
    void etcdWinsBeyondTheAllowance(
            String condition, int failed, int pauseMs, int etcdFailed, int etcdPauseMs, String by) {
        assertEquals(by == null ? List.of() : List.of("etcd wins: " + by),
                faults(condition, cost(failed, pauseMs, 0), cost(etcdFailed, etcdPauseMs, 0)));
    }

    @Test
    void aNeedlessElectionFailsEvenIfEtcdHasOneToo() {
        assertEquals(List.of("kvd misses the aim: elections"),
                faults("Syncs of 1.3 s at all", cost(0, 300, 1), cost(0, 300, 1)));
    }

    @Test
    void aFailedRowIsMeasuredAgainUnlessALeaseOrAMemberIsLost() {
        FaultCost sound = cost(0, 300, 0);
        FaultCost slow = cost(0, 900, 0);
        String name = "Syncs of 0.3 s at a follower";
        assertTrue(row(name, slow, sound).mayBeCpuContention());
        assertFalse(row(name, sound, sound).mayBeCpuContention());
        assertFalse(row(name, new FaultCost(slow.writes(), slow.elections(), 1, 0, 0), sound)
                .mayBeCpuContention());
        assertFalse(row(name, new FaultCost(slow.writes(), slow.elections(), 0, 0, 1), sound)
                .mayBeCpuContention());
    }

    @Test
    void aTrialThatFailsIsRepeatedOnlyAfterAnElectionBeforeItsCondition() {
        FaultScenario any = SickPartsIT.scenarios().getFirst();
        assertTrue(new ScenarioResult(any, Optional.empty(), Optional.empty(),
                List.of("kvd: " + ScenarioTrial.EARLY_ELECTION)).mayBeCpuContention());
        assertFalse(new ScenarioResult(any, Optional.empty(), Optional.empty(),
                List.of("kvd: exit code 3")).mayBeCpuContention());
    }

    @Test
    void theManualListsExactlyTheLargerAllowances() throws IOException {
        String page = Files.readString(
                Path.of(System.getProperty("kvd.root"), "docs/internals/testing.md"));
        String section = page.split("### Sick parts")[1].split("\n#")[0];
        Map<String, Duration> listed = ALLOWANCE.matcher(section).results()
                .collect(Collectors.toMap(row -> row.group(1),
                        row -> Duration.parse("PT" + row.group(2) + "S")));
        assertEquals(EtcdComparison.LARGER_ALLOWANCES, listed);
        assertTrue(SickPartsIT.scenarios().stream().map(FaultScenario::name).toList()
                .containsAll(listed.keySet()), "an allowance names no condition");
    }

    private static List<String> faults(String name, FaultCost kvd, FaultCost etcd) {
        return row(name, kvd, etcd).failureReasons();
    }

    private static ScenarioResult row(String name, FaultCost kvd, FaultCost etcd) {
        FaultScenario condition = SickPartsIT.scenarios().stream()
                .filter(each -> each.name().equals(name)).findFirst().orElseThrow();
        return new ScenarioResult(condition, Optional.of(kvd), Optional.of(etcd), List.of());
    }

    private static FaultCost cost(int failed, int pauseMs, int elections) {
        return new FaultCost(new FaultCost.Writes(100, failed, Duration.ofMillis(pauseMs)),
                new FaultCost.Elections(elections, elections), 0, 0, 0);
    }
}
