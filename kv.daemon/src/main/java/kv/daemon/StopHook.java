package kv.daemon;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.daemon.process.ServiceNotifier;
import kv.daemon.process.SignalExit;
import kv.member.config.MemberConfig;
import kv.member.log.Log;
import kv.member.log.Logging;

/// Shuts the server down in order after SIGTERM, SIGINT or SIGHUP, and then lets the signal
/// terminate the process. The JVM runs [#stop()] as a shutdown hook and waits for it.
final class StopHook {

    private static final Log LOG = Log.of(StopHook.class);

    private final ServiceNotifier notifier;
    private final AtomicBoolean decided = new AtomicBoolean();
    private volatile Optional<Running> running = Optional.empty();

    /// The server that a signal shuts down.
    private record Running(Runnable stop, MemberConfig member) {
    }

    /// @param notifier reports the shutdown to the service manager
    StopHook(ServiceNotifier notifier) {
        this.notifier = notifier;
    }

    /// Registers the shutdown hook. Called before anything else, so that a signal during the start
    /// ends the process in the same way.
    void install() {
        Runtime.getRuntime().addShutdownHook(
                Thread.ofPlatform().name("kvd-stop").unstarted(this::stop));
    }

    /// Sets the server that a signal shuts down. Before this call, a signal only ends the process.
    void guard(Runnable stop, MemberConfig member) {
        running = Optional.of(new Running(stop, member));
    }

    /// Turns the hook off, because the server stops for another reason.
    void disarm() {
        decided.set(true);
    }

    private void stop() {
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        Optional<SignalExit.Signal> signal = SignalExit.current();
        Logging.keepThroughStop();
        running.ifPresent(server -> {
            LOG.info("received signal; shutting down",
                    "signal", signal.map(SignalExit.Signal::text).orElse("unknown"));
            close(server);
        });
        signal.ifPresent(SignalExit::by);
        Logging.flush();
    }

    private void close(Running server) {
        notifier.stopping();
        Object[] who = {
            "name", server.member().name(), "data-dir", server.member().dataDirectory()
        };
        LOG.info("closing etcd server", who);
        server.stop().run();
        LOG.info("closed etcd server", who);
    }
}
