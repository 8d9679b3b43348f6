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
record Row(Condition condition, Optional<Cost> kvd, Optional<Cost> etcd, List<String> errors) {

    static final String HEAD = """
            Each cell has kvd / etcd.

            | Condition | Acknowledged writes | Failed writes | Longest pause, s | Elections \
            | Lost leases | Ended watches | Exits | Remark |
            |---|---|---|---|---|---|---|---|---|
            """;

    /// Why this row fails the drill; empty if it passes.
    List<String> faults() {
        List<String> faults = new ArrayList<>(errors);
        List<String> missed = kvd.map(condition.aim()::missedBy).orElse(List.of());
        if (!missed.isEmpty()) {
            faults.add("kvd misses the aim: " + String.join(", ", missed));
        }
        if (!worse().isEmpty()) {
            faults.add("etcd wins: " + String.join(", ", worse()));
        }
        return faults;
    }

    /// Whether the row fails only in ways that other clusters on the same processors can cause.
    boolean mayLackProcessors() {
        return !faults().isEmpty()
                && errors.stream().allMatch(error -> error.contains(Trial.EARLY_ELECTION))
                && kvd.filter(cost -> cost.lostLeases() + cost.exits() > 0).isEmpty();
    }

    private List<String> worse() {
        return kvd.isPresent() && etcd.isPresent()
                ? EtcdComparison.worse(condition, kvd.get().writes(), etcd.get().writes())
                : List.of();
    }

    String markdown() {
        return Stream.of(condition.name(), both(cost -> cost.writes().acknowledged()),
                both(cost -> cost.writes().failed()), both(cost -> cost.writes().pauseInSeconds()),
                both(cost -> cost.elections().terms()), both(Cost::lostLeases),
                both(Cost::endedWatches), both(Cost::exits), String.join("; ", faults()))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private String both(Function<Cost, Object> figure) {
        return kvd.map(figure).orElse("–") + " / " + etcd.map(figure).orElse("–");
    }
}
