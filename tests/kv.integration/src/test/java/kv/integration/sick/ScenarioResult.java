package kv.integration.sick;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of one fault scenario on kvd and etcd, as a row of a Markdown table.
///
/// @param kvd the cost on kvd; empty if kvd was not run, or its trial has failed
/// @param errors why trials have failed
record ScenarioResult(FaultScenario scenario, Optional<FaultCost> kvd, Optional<FaultCost> etcd,
        List<String> errors) {

    static final String TABLE_HEADER = """
            Each cell has kvd / etcd.

            | Condition | Acknowledged writes | Failed writes | Longest pause, s | Elections \
            | Lost leases | Ended watches | Exits | Remark |
            |---|---|---|---|---|---|---|---|---|
            """;

    /// Why this row fails the drill; empty if it passes.
    List<String> failureReasons() {
        List<String> faults = new ArrayList<>(errors);
        List<String> missed = kvd.map(scenario.costLimit()::violationsBy).orElse(List.of());
        if (!missed.isEmpty()) {
            faults.add("kvd misses the aim: " + String.join(", ", missed));
        }
        if (!worseThanEtcd().isEmpty()) {
            faults.add("etcd wins: " + String.join(", ", worseThanEtcd()));
        }
        return faults;
    }

    /// Whether the row fails only in ways that other clusters on the same processors can cause.
    boolean mayBeCpuContention() {
        return !failureReasons().isEmpty()
                && errors.stream().allMatch(error -> error.contains(ScenarioTrial.EARLY_ELECTION))
                && kvd.filter(cost -> cost.lostLeases() + cost.exitCount() > 0).isEmpty();
    }

    private List<String> worseThanEtcd() {
        return kvd.isPresent() && etcd.isPresent()
                ? EtcdComparison.worseAspects(scenario, kvd.get().writes(), etcd.get().writes())
                : List.of();
    }

    String markdown() {
        return Stream.of(scenario.name(), formatBoth(cost -> cost.writes().acknowledgedCount()),
                formatBoth(cost -> cost.writes().failedCount()),
                formatBoth(cost -> cost.writes().pauseInSeconds()),
                formatBoth(cost -> cost.elections().termIncrease()),
                formatBoth(FaultCost::lostLeases), formatBoth(FaultCost::endedWatches),
                formatBoth(FaultCost::exitCount), String.join("; ", failureReasons()))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private String formatBoth(Function<FaultCost, Object> figure) {
        return kvd.map(figure).orElse("–") + " / " + etcd.map(figure).orElse("–");
    }
}
