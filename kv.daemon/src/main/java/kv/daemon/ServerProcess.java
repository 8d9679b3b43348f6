package kv.daemon;

import java.io.PrintStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageException;
import kv.api.text.SecretRedactor;
import kv.api.text.SizeText;
import kv.api.text.TerminalDetector;
import kv.daemon.process.AddressWait;
import kv.daemon.process.HeapShrinker;
import kv.daemon.process.JdkHttpLimits;
import kv.daemon.process.MemoryLock;
import kv.daemon.process.OldGeneration;
import kv.daemon.process.ServiceNotifier;
import kv.daemon.process.SystemdWatchdog;
import kv.daemon.process.ThreadShortage;
import kv.member.cluster.RemovedMember;
import kv.member.config.LogConfig;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.log.Logging;
import kv.member.loop.Clock;
import kv.server.Kvd;
import kv.server.StartException;
import kv.server.assembly.Host;
import kv.server.flags.Flags;
import kv.server.flags.NothingToRun;
import kv.store.file.RecoveryAdvice;
import kv.store.memory.MemoryPlan;

/// A process that runs one server, from the arguments to the exit code. The main thread waits for
/// the end; the server calls the methods of [Host] one after the other.
final class ServerProcess implements Host {

    private static final Log LOG = Log.of(ServerProcess.class);
    private static final LogConfig FIRST_LOG =
            new LogConfig(System.Logger.Level.INFO, Optional.empty(), List.of("stderr"));
    private static final String CARRIERS = "jdk.virtualThreadScheduler.parallelism";
    /// For virtual threads of plugins that hang on a file, because each of those holds its carrier.
    private static final int SPARE_CARRIERS = 4;

    private final List<String> arguments;
    private final Map<String, String> environment;
    private final boolean terminal = TerminalDetector.isStderrTerminal();
    /// Standard error without the log's queue, for text that must wait for a slow reader.
    private final PrintStream err = System.err;
    private final ServiceNotifier notifier;
    private final StopHook hook;

    /// Whether plain text for the user is printed in addition to log records.
    private boolean conversational;
    /// A lack of threads during the stop after a failure must not change the exit code.
    private volatile Optional<ExitCode> failedWith = Optional.empty();

    /// @param environment the environment variables of the process
    ServerProcess(List<String> arguments, Map<String, String> environment) {
        this.arguments = arguments;
        this.environment = environment;
        this.notifier = new ServiceNotifier(environment);
        this.hook = new StopHook(notifier);
    }

    /// Runs the server until it stops. After a signal, the shutdown hook ends the process instead.
    ExitCode run() {
        hook.install();
        System.getProperties().putIfAbsent(CARRIERS,
                String.valueOf(Runtime.getRuntime().availableProcessors() + SPARE_CARRIERS));
        JdkHttpLimits.install();
        conversational = terminal
                && !Flags.logFormat(arguments, environment).equals(Optional.of("json"));
        Logging.installForServer(FIRST_LOG, conversational);
        try {
            Kvd.builder().arguments(arguments).environment(environment).start(this)
                    .stopped().join();
            return ExitCode.STOPPED;
        } catch (NothingToRun e) {
            return print(e.text());
        } catch (StartException e) {
            return refuse(e);
        } catch (CompletionException e) {
            return e.getCause() instanceof StartException refusal
                    ? refuse(refusal) : ExitCode.of(e.getCause());
        }
    }

    @Override
    public void onConfigured(ServerConfig config, Runnable stop) {
        LogConfig log = config.log();
        Logging.installForServer(log, terminal);
        conversational = terminal && !log.format().equals(Optional.of(LogConfig.Format.JSON));
        if (config.process().locksMemory()) {
            MemoryLock.lock(System.getProperty("os.name"));
        }
        ThreadShortage.watch(() -> failedWith.orElse(ExitCode.OUT_OF_MEMORY).number());
        warnOfLargeHeap(config);
        if (Boolean.parseBoolean(environment.get(AddressWait.VARIABLE))) {
            AddressWait.await(Stream.of(config.listen().peer(), config.listen().client(),
                    config.listen().clientHttp(), config.listen().metrics(),
                    config.listen().admin()).flatMap(List::stream).toList());
        }
        hook.guard(stop, config.member());
    }

    private static void warnOfLargeHeap(ServerConfig config) {
        MemoryPlan plan = MemoryPlan.ofProcess().limitedTo(config.limits().memoryBytes());
        long heapBytes = MemoryPlan.plannableHeapBytes();
        if (heapBytes > plan.heapBytes()) {
            LOG.warn("Java's heap may grow beyond what fits into the memory limit",
                    "heap", SizeText.binary(heapBytes),
                    "limit", SizeText.binary(plan.totalBytes()),
                    "next-step", "set -Xmx in KVD_JVM_OPTS to half of the limit");
        }
    }

    @Override
    public void onStartProgress() {
        notifier.starting();
    }

    @Override
    public void onServing(
            URI client, Optional<URI> console, Supplier<CompletableFuture<Void>> probe) {
        OldGeneration.watch();
        HeapShrinker.start();
        notifier.ready();
        SystemdWatchdog.start(notifier, probe, Clock.SYSTEM);
        if (conversational) {
            System.err.print(StartMessage.text(client, console));
        }
    }

    @Override
    public void onProxyServing() {
        notifier.ready();
        SystemdWatchdog.startWithoutReads(notifier, Clock.SYSTEM);
    }

    @Override
    public void onFailure(Throwable failure) {
        ExitCode code = ExitCode.of(failure);
        failedWith = Optional.of(code);
        hook.disarm();
        if (failure instanceof RemovedMember) {
            LOG.warn("server error", "error", failure.getMessage());
            LOG.warn("this member cannot start with its data directory again", "next-step",
                    "to join anew, move the directory aside. If another member was started with"
                            + " --force-new-cluster, keep the directory: it may have the only copy"
                            + " of the last writes");
            return;
        }
        if (failure instanceof RefusedStart) {
            return; // run() reports it after the stop
        }
        if (code == ExitCode.BROKEN_INVARIANT) {
            LOG.failure("stopping after an internal error", failure);
        }
        if (failure instanceof StorageException) {
            LOG.error("the storage engine has failed", "next-step",
                    RecoveryAdvice.forFailure(failure));
        }
        LOG.fatal("stopping after a fatal error", "error", failure, "reason", code,
                "exit-code", code.number());
    }

    private ExitCode print(Flags.Request.Print print) {
        System.out.print(print.out());
        err.print(print.err());
        return print.exitCode() == 0 ? ExitCode.STOPPED : ExitCode.BAD_COMMAND_LINE;
    }

    private ExitCode refuse(StartException refusal) {
        hook.disarm();
        if (conversational) {
            System.err.println(SecretRedactor.redactUrls(
                    "kvd cannot start: " + refusal.summary() + ": " + refusal.reason()));
            refusal.nextStep().ifPresent(step -> System.err.println("Next: " + step));
        } else {
            LOG.fatal(refusal.summary(), "error", refusal.reason(),
                    "next-step", refusal.nextStep().orElse(""));
        }
        // A service manager tries again only after a failure that may pass.
        return refusal.reason().contains("unable to create native thread")
                ? ExitCode.OUT_OF_MEMORY : ExitCode.REFUSED;
    }
}
