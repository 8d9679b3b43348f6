package kv.daemon.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdWatchdogTest {

    /// A clock that keeps the tasks for later.
    private static final class StoppedClock implements Clock {

        private final Queue<Runnable> tasks = new ArrayDeque<>();

        @Override
        public long nowNs() {
            return 0;
        }

        @Override
        public long unixMs() {
            return 0;
        }

        @Override
        public void after(long delayMs, Runnable task) {
            assertEquals(1_000, delayMs);
            tasks.add(task);
        }
    }

    @Test
    void reportsThatAProxyRuns(@TempDir Path directory) throws Throwable {
        String socket = directory.resolve("notify").toString();
        var clock = new StoppedClock();
        try (var systemd = new DatagramReceiver(socket)) {
            SystemdWatchdog.startWithoutReads(new ServiceNotifier(
                    Map.of("NOTIFY_SOCKET", socket, "WATCHDOG_USEC", "2000000")), clock);
            assertEquals("WATCHDOG=1", systemd.next());
            clock.tasks.remove().run();
            assertEquals("WATCHDOG=1", systemd.next());
            assertEquals("", systemd.next());
        }
    }
}
