package kv.bench.contest;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/// The measurements of one server over all runs. Used by one thread.
public final class Readings {

    private final Map<Quantity, List<Double>> values = new LinkedHashMap<>();

    public void add(Quantity measure, double value) {
        values.computeIfAbsent(measure, unused -> new ArrayList<>()).add(value);
    }

    /// Takes over the measurements that `newer` has, in place of the own ones.
    void update(Readings newer) {
        newer.values.forEach((measure, all) -> values.put(measure, new ArrayList<>(all)));
    }

    /// Adds the values of another run to the own ones.
    void addAll(Readings other) {
        other.values.forEach((measure, all) -> all.forEach(value -> add(measure, value)));
    }

    /// The measurements that have values.
    Set<Quantity> quantities() {
        return values.keySet();
    }

    /// All values of a measurement, in order.
    public List<Double> of(Quantity measure) {
        return values.getOrDefault(measure, List.of());
    }

    /// The median of a measurement; empty if there is no value.
    public OptionalDouble median(Quantity measure) {
        List<Double> sorted = of(measure).stream().sorted().toList();
        if (sorted.isEmpty()) {
            return OptionalDouble.empty();
        }
        int high = sorted.size() / 2;
        int low = (sorted.size() - 1) / 2;
        return OptionalDouble.of((sorted.get(low) + sorted.get(high)) / 2);
    }
}
