package kv.plugin.proxy.tcp;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Selects an endpoint for each connection, among the active endpoints with the lowest priority
/// number. If these have weights, the connections are distributed by weight, otherwise in turn. Any
/// thread.
final class Backends {

    /// If only some endpoints have a weight, one without a weight gets one of this many
    /// connections.
    private static final int RARELY = 100;

    private final List<Backend> all;
    private final List<Backend> byPriority;
    private final RandomGenerator random;
    private int turn;

    Backends(List<Backend> all, RandomGenerator random) {
        this.all = List.copyOf(all);
        this.byPriority = all.stream().sorted(Comparator.comparingInt(Backend::priority)).toList();
        this.random = random;
    }

    List<Backend> all() {
        return all;
    }

    /// Selects the endpoint for the next connection; empty if no endpoint is active.
    synchronized Optional<Backend> next() {
        List<Backend> weighted = new ArrayList<>();
        List<Backend> others = new ArrayList<>();
        int best = Integer.MAX_VALUE;
        for (Backend backend : byPriority) {
            if (backend.priority() <= best && backend.active()) {
                best = backend.priority();
                (backend.weight() > 0 ? weighted : others).add(backend);
            }
        }
        if (weighted.isEmpty()) {
            return inTurn(others);
        }
        return !others.isEmpty() && random.nextInt(RARELY) == 0 ? inTurn(others)
                : Optional.of(byWeight(weighted));
    }

    private Optional<Backend> inTurn(List<Backend> candidates) {
        return candidates.isEmpty() ? Optional.empty()
                : Optional.of(candidates.get(Math.floorMod(turn++, candidates.size())));
    }

    private Backend byWeight(List<Backend> candidates) {
        int chosen = random.nextInt(candidates.stream().mapToInt(Backend::weight).sum());
        for (Backend backend : candidates) {
            chosen -= backend.weight();
            if (chosen < 0) {
                return backend;
            }
        }
        throw new IllegalStateException("the weights do not add up to their sum");
    }
}
