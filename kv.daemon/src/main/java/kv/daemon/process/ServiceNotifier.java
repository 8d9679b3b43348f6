package kv.daemon.process;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.member.log.Log;

/// Reports the server's state to the service manager, usually systemd, with the protocol of
/// `sd_notify`: one datagram to the socket in the variable `NOTIFY_SOCKET`. Sends nothing if the
/// variable is not set. Any thread; a call may take tens of milliseconds. Only [#ready()] waits for
/// a manager that does not read; the other reports are then dropped.
public final class ServiceNotifier {

    private static final Log LOG = Log.of(ServiceNotifier.class);
    private static final String SOCKET = "NOTIFY_SOCKET";
    private static final String READY = "READY=1";
    private static final int MAX_PATH_BYTES = 107;

    private final Map<String, String> environment;

    /// @param environment the environment variables of the process
    public ServiceNotifier(Map<String, String> environment) {
        this.environment = environment;
    }

    /// Whether a service manager expects notifications.
    public boolean listens() {
        return !environment.getOrDefault(SOCKET, "").isEmpty();
    }

    /// Reports that the server accepts clients. systemd then considers a unit of `Type=notify`
    /// started.
    public void ready() {
        if (!listens()) {
            return;
        }
        LOG.info("notifying init daemon");
        if (send(READY)) {
            LOG.info("successfully notified init daemon");
        } else {
            LOG.error("failed to notify systemd for readiness", "socket", environment.get(SOCKET));
        }
    }

    /// Asks for more time to start, five minutes from now. Otherwise systemd kills a unit of
    /// `Type=notify` that does not start within `TimeoutStartSec`.
    public void starting() {
        if (listens()) {
            send("EXTEND_TIMEOUT_USEC=" + TimeUnit.MINUTES.toMicros(5));
        }
    }

    /// Reports that the server is shutting down.
    public void stopping() {
        if (listens()) {
            send("STOPPING=1");
        }
    }

    /// Resets the watchdog timer of the service manager.
    public void alive() {
        if (!send("WATCHDOG=1")) {
            LOG.warn("failed to notify the watchdog of systemd");
        }
    }

    /// The interval between calls of [#alive()]: half of the unit's `WatchdogSec`, after which
    /// systemd kills a process that does not report. Empty if the unit has no watchdog, or if the
    /// variables are meant for another process.
    public OptionalLong aliveEveryNs() {
        String pid = environment.getOrDefault("WATCHDOG_PID", "");
        String limitUs = environment.getOrDefault("WATCHDOG_USEC", "");
        boolean ours = pid.isEmpty() || pid.equals(String.valueOf(ProcessHandle.current().pid()));
        return listens() && ours && limitUs.matches("[1-9][0-9]{0,14}")
                ? OptionalLong.of(TimeUnit.MICROSECONDS.toNanos(Long.parseLong(limitUs)) / 2)
                : OptionalLong.empty();
    }

    private boolean send(String state) {
        String socket = environment.get(SOCKET);
        byte[] path = socket.getBytes(StandardCharsets.UTF_8);
        if (!socket.startsWith("/") && !socket.startsWith("@") || path.length > MAX_PATH_BYTES) {
            return false;
        }
        if (path[0] == '@') {
            path[0] = 0;
        }
        try {
            return CLibrary.sendDatagram(
                    path, state.getBytes(StandardCharsets.US_ASCII), state.equals(READY));
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("cannot call the C library", "error", e);
            return false;
        }
    }
}
