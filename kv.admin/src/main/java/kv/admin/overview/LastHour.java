package kv.admin.overview;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.client.metrics.Scrape;

/// The figures of one member in the last hour, for the charts. Not thread-safe.
final class LastHour {

    /// The time between two readings.
    static final int EVERY_S = 10;
    private static final int SAMPLES = 360;

    private final Deque<Sample> samples = new ArrayDeque<>();
    private Optional<Reading> before = Optional.empty();

    /// @param requests the number of client requests since the start of the server
    /// @param own how many of them the console has made
    private record Reading(Scrape metrics, double requests, double own) {
    }

    /// The samples as one list for each figure, the oldest value first.
    ///
    /// @param everySeconds the time between two values
    record Charts(int everySeconds, List<Optional<Double>> requests,
            List<Optional<Double>> putMillis, List<Optional<Double>> getMillis,
            List<Optional<Double>> slowPutMillis, List<Optional<Double>> bytes,
            List<Optional<Double>> leaderChanges) {
    }

    /// Records what has happened since the previous reading. After a missing reading or a restart
    /// of the server, the values are unknown.
    ///
    /// @param scrape empty if the metrics could not be read
    /// @param ownReads the number of reads that the console has made at this member
    void add(Scrape scrape, long ownReads) {
        var now = new Reading(scrape, new Measurements(scrape).requests(), ownReads);
        before.ifPresent(earlier -> samples.add(sample(now, earlier)));
        if (samples.size() > SAMPLES) {
            samples.remove();
        }
        before = Optional.of(now);
    }

    private static Sample sample(Reading now, Reading earlier) {
        boolean comparable = !now.metrics.isEmpty() && !earlier.metrics.isEmpty()
                && now.requests >= earlier.requests;
        return comparable ? Sample.of(now.metrics, earlier.metrics,
                Optional.of(rate(now, earlier))) : Sample.MISSING;
    }

    /// A read of the console may be counted as its own one before the server has counted it, so the
    /// difference can be negative.
    private static double rate(Reading now, Reading earlier) {
        return Math.max(0, now.requests - now.own - earlier.requests + earlier.own) / EVERY_S;
    }

    /// The requests per second, the oldest value first; 0 if unknown.
    List<Double> rates() {
        return samples.stream().map(sample -> sample.requests().orElse(0.0)).toList();
    }

    /// The recorded figures.
    Charts charts() {
        return new Charts(EVERY_S, list(Sample::requests), list(Sample::putMillis),
                list(Sample::getMillis), list(Sample::slowPutMillis), list(Sample::bytes),
                list(Sample::leaderChanges));
    }

    private List<Optional<Double>> list(Function<Sample, Optional<Double>> figure) {
        return samples.stream().map(figure).toList();
    }
}
