package kv.api.spi.metrics;

import java.util.Map;
import java.util.function.DoubleSupplier;

/// Creates metrics. Thread-safe. Two calls for the same series return the same metric.
public interface MetricRegistry {

    /// A registry that discards all values, for tests and tools.
    static MetricRegistry none() {
        return NoMetrics.INSTANCE;
    }

    /// Creates a metric whose value only increases.
    ///
    /// @param labels names and values in output order; may be empty
    Counter counter(String name, String help, Map<String, String> labels);

    /// Creates a metric whose value can be set.
    Gauge gauge(String name, String help, Map<String, String> labels);

    /// Creates a gauge whose value is read from `value` when metrics are scraped. `value` must not
    /// block.
    void gauge(String name, String help, Map<String, String> labels, DoubleSupplier value);

    /// Creates a counter whose value is read from `value` when metrics are scraped. `value` must
    /// not block.
    void counter(String name, String help, Map<String, String> labels, DoubleSupplier value);

    /// Creates a metric for the distribution of a measured value, such as a duration.
    ///
    /// @param buckets upper bounds in ascending order, without infinity
    Histogram histogram(String name, String help, Map<String, String> labels, double... buckets);

    /// Removes a series, because its subject is gone. Later updates through its metric are ignored.
    /// A registry that does not implement this keeps the series.
    default void remove(String name, Map<String, String> labels) {
    }

    /// A value that only increases. Any thread.
    interface Counter {

        /// Adds `amount`, at least 0.
        void add(double amount);

        /// Adds one.
        default void increment() {
            add(1);
        }
    }

    /// A value that can increase and decrease. Any thread.
    interface Gauge {

        /// Sets the value.
        void set(double value);
    }

    /// The distribution of a measured value, such as a duration. Any thread.
    interface Histogram {

        /// Adds one observation, in the unit that the metric's name ends with.
        void observe(double value);
    }
}
