package kv.daemon.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.member.loop.Clock;

/// Resets systemd's watchdog timer periodically, as long as the server can read its own data. If
/// reads fail or hang, the timer expires and systemd restarts the service.
public final class SystemdWatchdog {

    private final ServiceNotifier notifier;
    private final Supplier<CompletableFuture<Void>> read;
    private final Clock clock;
    private final long everyMs;

    private SystemdWatchdog(ServiceNotifier notifier, Supplier<CompletableFuture<Void>> read,
            Clock clock, long everyMs) {
        this.notifier = notifier;
        this.read = read;
        this.clock = clock;
        this.everyMs = everyMs;
    }

    /// Starts the periodic reads, if the service has a watchdog.
    ///
    /// @param read starts a read that needs no other member
    /// @param clock schedules the reads
    public static void start(ServiceNotifier notifier, Supplier<CompletableFuture<Void>> read,
            Clock clock) {
        notifier.aliveEveryNs().ifPresent(everyNs -> new SystemdWatchdog(notifier, read, clock,
                Math.max(1, TimeUnit.NANOSECONDS.toMillis(everyNs))).beat());
    }

    /// Starts periodic reports of a process that has no data, such as a proxy.
    ///
    /// @param clock schedules the reports
    public static void startWithoutReads(ServiceNotifier notifier, Clock clock) {
        start(notifier, () -> CompletableFuture.completedFuture(null), clock);
    }

    private void beat() {
        read.get().thenRun(notifier::alive);
        clock.after(everyMs, this::beat);
    }
}
