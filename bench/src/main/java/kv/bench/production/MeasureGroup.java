package kv.bench.production;

import java.util.Locale;

/// The groups of measurements that `bench production --only` selects.
enum MeasureGroup {
    APISERVER, START, FRESH, IDLE, PUTS, LIGHT, RENEWALS, WARM, GETS, OTHERS, FAILOVER, SILENT,
    GAP, VALUES, CONNECTIONS, LIST, WATCHERS, SHELL, RESTART;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
