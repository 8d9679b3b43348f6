package kv.admin.guard;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Slows down guessing of passwords. After five wrong ones in a row, a user must wait for a second
/// at an address, and after each further one twice as long, up to 15 minutes. Thread-safe.
///
/// After 25 wrong ones for any users, the whole address must wait in the same way. A correct
/// password takes back only the failures of its own user, and all counts start again after a day.
/// Other addresses are not affected, so nobody can lock out a user from elsewhere.
public final class LockOut {

    private static final int FREE = 5;
    private static final int FREE_FOR_ADDRESS = 25;
    private static final int MAX_DOUBLINGS = 10;
    private static final long LONGEST_NS = Duration.ofMinutes(15).toNanos();
    private static final long KEPT_NS = Duration.ofDays(1).toNanos();
    private static final int MOST = 10_000;

    private final LongSupplier clockNs;
    private final Map<String, Failures> failures = new LinkedHashMap<>(16, 0.75f, true);

    /// @param count the attempts since the last correct password
    /// @param untilNs when the next attempt may be made
    /// @param sinceNs when the first of them was made
    private record Failures(int count, long untilNs, long sinceNs) {
    }

    /// @param clockNs a clock like [System#nanoTime()]
    public LockOut(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /// Asks for an attempt. It counts as a failure until [#succeed]; so parallel ones count too.
    ///
    /// @return 0 if the attempt may be made now; otherwise how many seconds to wait
    public synchronized long attempt(String user, String address) {
        String key = address + ' ' + user;
        long nowNs = clockNs.getAsLong();
        long waitNs = Math.max(past(key, nowNs).untilNs() - nowNs,
                past(address, nowNs).untilNs() - nowNs);
        if (waitNs > 0) {
            return Math.ceilDiv(waitNs, TimeUnit.SECONDS.toNanos(1));
        }
        fail(key, FREE, nowNs);
        fail(address, FREE_FOR_ADDRESS, nowNs);
        return 0;
    }

    private Failures past(String key, long nowNs) {
        Failures past = failures.get(key);
        return past == null || nowNs - past.sinceNs() > KEPT_NS
                ? new Failures(0, nowNs, nowNs) : past;
    }

    private void fail(String key, int free, long nowNs) {
        Failures past = past(key, nowNs);
        int count = past.count() + 1;
        long pauseNs = count < free ? 0
                : TimeUnit.SECONDS.toNanos(1L << Math.min(MAX_DOUBLINGS, count - free));
        failures.put(key,
                new Failures(count, nowNs + Math.min(LONGEST_NS, pauseNs), past.sinceNs()));
        if (failures.size() > MOST) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    /// Forgets the wrong passwords for a user after a correct one.
    public synchronized void succeed(String user, String address) {
        String key = address + ' ' + user;
        long nowNs = clockNs.getAsLong();
        Failures all = past(address, nowNs);
        int others = all.count() - past(key, nowNs).count();
        failures.remove(key);
        failures.compute(address,
                (same, old) -> others > 0 ? new Failures(others, nowNs, all.sinceNs()) : null);
    }
}
