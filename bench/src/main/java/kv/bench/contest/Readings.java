package kv.bench.contest;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/// The measurements of one server over all runs. Used by one thread.
public final class Readings {

    private final Map<Measure, List<Double>> values = new EnumMap<>(Measure.class);

    public void add(Measure measure, double value) {
        values.computeIfAbsent(measure, unused -> new ArrayList<>()).add(value);
    }

    /// Takes over the measurements that `newer` has, in place of the own ones.
    void update(Readings newer) {
        newer.values.forEach((measure, all) -> values.put(measure, new ArrayList<>(all)));
    }

    /// All values of a measurement, in order.
    public List<Double> of(Measure measure) {
        return values.getOrDefault(measure, List.of());
    }

    /// The median of a measurement; empty if there is no value.
    public OptionalDouble median(Measure measure) {
        List<Double> sorted = of(measure).stream().sorted().toList();
        if (sorted.isEmpty()) {
            return OptionalDouble.empty();
        }
        int high = sorted.size() / 2;
        int low = (sorted.size() - 1) / 2;
        return OptionalDouble.of((sorted.get(low) + sorted.get(high)) / 2);
    }
}
