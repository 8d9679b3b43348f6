package kv.client.leases;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.text.GoDuration;

/// Reads the time of a lease: seconds as with etcdctl, or a duration with units. Stateless.
public final class LeaseSeconds {

    private LeaseSeconds() {
    }

    /// Returns the seconds, rounded up so that no lease ends early; empty for any other text.
    public static OptionalLong parse(String text) {
        try {
            return OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException noNumber) {
            return GoDuration.parseNsWithDays(text).stream().filter(ns -> ns > 0)
                    .map(ns -> Math.ceilDiv(ns, TimeUnit.SECONDS.toNanos(1))).findFirst();
        }
    }
}
