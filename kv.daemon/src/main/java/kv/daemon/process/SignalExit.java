package kv.daemon.process;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kv.member.log.Log;

/// Terminates the process by the signal that stopped it, as etcd does. By default the JVM would
/// exit with code 143 after SIGTERM, which systemd treats as a failure of the service.
///
/// The signal is raised again at the very end, after all shutdown hooks have run and the JVM has
/// written its last files, such as a flight recording. The first process of a container (pid 1)
/// cannot be terminated by a signal from itself; it exits with code 0, as etcd does.
public final class SignalExit {

    private static final Log LOG = Log.of(SignalExit.class);

    /// The signals that shut the JVM down, by the name of the thread that the JDK starts for each.
    private static final Map<String, Signal> SIGNALS = Map.of(
            "SIGTERM handler", new Signal(15, "terminated"),
            "SIGINT handler", new Signal(2, "interrupt"),
            "SIGHUP handler", new Signal(1, "hangup"));

    private SignalExit() {
    }

    /// A signal that ends the process.
    ///
    /// @param number the signal's number on Linux and macOS
    /// @param text the name that Go uses for it in the log
    public record Signal(int number, String text) {
    }

    /// The signal that is stopping this process; empty if the shutdown has another reason, such as
    /// [System#exit(int)]. May only be called in a shutdown hook, because it looks for the thread
    /// that the JDK starts for the signal.
    public static Optional<Signal> current() {
        Set<String> threads = Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName).collect(Collectors.toSet());
        return SIGNALS.entrySet().stream().filter(signal -> threads.contains(signal.getKey()))
                .map(Map.Entry::getValue).findFirst();
    }

    /// Makes the process end by the signal, not with an exit code. From now on, a second signal of
    /// this kind ends the process immediately.
    public static void by(Signal signal) {
        try {
            CLibrary.atExit("_exit", 0); // reached only if the signal does not end the process
            CLibrary.atExit("raise", signal.number());
            CLibrary.resetSignal(signal.number());
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("the process ends with an exit code instead of the signal", "error", e);
        }
    }
}
