package kv.simulation.checker;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import kv.api.spi.storage.Table;
import kv.simulation.world.World;
import kv.store.mvcc.ReadView;

/// Checks that members which have applied the same entries have the same data, and will apply the
/// next entry by the same rules. It compares the members with each other, and needs no model of
/// those rules. Confined to the simulation's thread.
public final class SameDataChecker {

    private static final byte[] RULES_ROW = "kvdApplyRules".getBytes(StandardCharsets.US_ASCII);

    private final World world;
    private final Map<Long, ObservedState> firstByIndex = new HashMap<>();

    private record State(long revision, long authRevision, String rules) {
    }

    private record ObservedState(int machine, State state) {
    }

    public SameDataChecker(World world) {
        this.world = world;
    }

    /// Called when a member has published a read view.
    void onPublish(int machine, ReadView view) {
        var state = new State(view.revision(), view.users().revision(),
                view.tables().get(Table.CLUSTER, RULES_ROW)
                        .map(row -> new String(row, StandardCharsets.US_ASCII)).orElse("none"));
        ObservedState first = firstByIndex.computeIfAbsent(
                view.appliedIndex(), _ -> new ObservedState(machine, state));
        world.invariants().require(first.state().equals(state), "same log, same data",
                () -> "after entry " + view.appliedIndex() + ", m" + machine + " has " + state
                        + ", but m" + first.machine() + " had " + first.state());
    }
}
