package kv.bench.production;

import java.util.Locale;

/// The groups of rows that `--only` selects.
enum Group {
    APISERVER, DIRECT, START, IDLE, PUTS, LIGHT, RENEWALS, WARM, GAP, RANGE, VALUES, CONNECTIONS,
    SHELL, RESTART;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
