package kv.daemon;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.program.ProgramProvider;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.backup.Providers;
import kv.daemon.backup.SnapshotProgram;
import kv.daemon.manual.ProgramModel;
import kv.daemon.offline.OfflineProgram;
import kv.daemon.process.MemoryLock;
import kv.daemon.process.OldGeneration;
import kv.daemon.process.ServiceNotifier;
import kv.daemon.process.SystemdWatchdog;
import kv.daemon.program.ProgramProcess;
import kv.member.RunningMember;
import kv.member.cluster.RemovedMember;
import kv.member.config.LogConfig;
import kv.member.config.ProcessConfig;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.log.LoggedArguments;
import kv.member.log.Logging;
import kv.member.log.Terminal;
import kv.member.loop.Clock;
import kv.server.assembly.Assembly;
import kv.server.assembly.DataDirectoryKind;
import kv.server.assembly.Platform;
import kv.server.assembly.ProxyAssembler;
import kv.server.assembly.ServerAssembler;
import kv.server.assembly.StartFailure;
import kv.server.discovery.ClusterDiscovery;
import kv.server.flags.Flags;
import kv.server.plugin.PluginCatalog;
import kv.server.port.AdvertisedHost;
import kv.server.port.DefaultHost;
import picocli.CommandLine;

/// One run of the program, from the arguments to the exit code. Confined to the main thread. After
/// a signal, the shutdown hook closes the assembly on another thread.
final class ServerProcess {

    private static final Log LOG = Log.of(ServerProcess.class);
    private static final LogConfig FIRST_LOG =
            new LogConfig(System.Logger.Level.INFO, Optional.empty(), List.of("stderr"));

    private static final LogConfig QUIET_LOG =
            new LogConfig(System.Logger.Level.WARNING, Optional.empty(), List.of("stderr"));

    private final Map<String, String> environment;
    private final boolean terminal = Terminal.onStandardError();

    /// Whether plain text for the user is printed in addition to log records.
    private boolean conversational;
    private final ServiceNotifier notifier;
    private final StopHook hook;

    /// @param environment the environment variables of the process
    ServerProcess(Map<String, String> environment) {
        this.environment = environment;
        this.notifier = new ServiceNotifier(environment);
        this.hook = new StopHook(notifier);
    }

    ExitCode run(List<String> arguments) {
        hook.install();
        conversational = terminal
                && !Flags.logFormat(arguments, environment).equals(Optional.of("json"));
        Logging.install(FIRST_LOG, conversational);
        try {
            Platform.check(System.getProperty("os.arch"), environment);
            return switch (Flags.read(arguments, environment)) {
                case Flags.Request.Print print -> print(print);
                case Flags.Request.Run run -> serve(run, arguments);
            };
        } catch (RefusedStart e) {
            return refuse(e);
        }
    }

    /// Runs a command of `kvd snapshot`. Only warnings and errors are logged.
    static int snapshot(List<String> arguments) {
        Logging.install(QUIET_LOG, Terminal.onStandardError());
        return new SnapshotProgram(new SnapshotPlugins(), System.out, System.err).run(arguments);
    }

    /// Runs a command for the data directory of a stopped member.
    static int offline(List<String> arguments) {
        Logging.install(QUIET_LOG, Terminal.onStandardError());
        return new OfflineProgram(new SnapshotPlugins(), System.out, System.err).run(arguments);
    }

    /// Runs `kvd completion` or `kvd manual`, which print or write the documentation of the
    /// program.
    static int manual(List<String> arguments) {
        Map<String, CommandLine> commands = new LinkedHashMap<>();
        var plugins = new SnapshotPlugins();
        commands.put("snapshot",
                new SnapshotProgram(plugins, System.out, System.err).commands());
        commands.putAll(new OfflineProgram(plugins, System.out, System.err).commands());
        List<ProgramProvider> programs = PluginCatalog.open(installed()).programs().stream()
                .map(PluginCatalog.Plugin::provider).toList();
        return ProgramModel.of(commands, programs, System.out)
                .execute(arguments.toArray(String[]::new));
    }

    /// Runs the program of a plugin, such as `kvd gateway start`.
    ///
    /// @return the exit code; empty if the arguments do not begin with the name of a program
    static OptionalInt program(List<String> arguments) {
        if (arguments.isEmpty() || arguments.getFirst().startsWith("-")) {
            return OptionalInt.empty();
        }
        PluginCatalog plugins = PluginCatalog.open(installed());
        return plugins.programs().stream()
                .filter(program -> program.name().equals(arguments.getFirst()))
                .mapToInt(program -> new ProgramProcess(program.provider(), plugins.forPrograms(),
                        System.getenv(), System.out, System.err)
                        .run(arguments.subList(1, arguments.size())))
                .findFirst();
    }

    /// Loads the plugins for `kvd snapshot` when a command needs them.
    private static final class SnapshotPlugins implements Providers {

        @Override
        public StorageProvider storage(String engine, Optional<Path> directory) {
            PluginCatalog plugins = PluginCatalog.open(directory.or(ServerProcess::installed));
            return PluginCatalog.named(engine, "storage engine", plugins::storage).provider();
        }

        @Override
        public ClientProvider client() {
            return PluginCatalog.open(Optional.empty()).clients().getFirst().provider();
        }
    }

    private static ExitCode print(Flags.Request.Print print) {
        System.out.print(print.out());
        System.err.print(print.err());
        return print.exitCode() == 0 ? ExitCode.STOPPED : ExitCode.BAD_COMMAND_LINE;
    }

    private ExitCode serve(Flags.Request.Run run, List<String> arguments) {
        LogConfig log = run.config().log();
        Logging.install(log, terminal);
        conversational = terminal && !log.format().equals(Optional.of(LogConfig.Format.JSON));
        LOG.info("Running: ", "args", LoggedArguments.of(arguments));
        run.notices().forEach(notice ->
                LOG.write(notice.level(), notice.message(), notice.fields().toArray()));
        ServerConfig config = AdvertisedHost.update(run.config(), DefaultHost::find);
        if (config.process().locksMemory()) {
            MemoryLock.lock();
        }
        boolean proxy = switch (DataDirectoryKind.of(config.member().dataDirectory())) {
            case MEMBER -> false;
            case PROXY -> true;
            case EMPTY -> config.process().proxy().mode() != ProcessConfig.ProxyMode.OFF;
        };
        if (proxy) {
            return run(config, this::proxy);
        }
        try {
            return run(config, this::serveUntilBroken);
        } catch (ClusterDiscovery.FullCluster e) {
            LOG.warn("discovery cluster is full, falling back to proxy", "fallback-type", "proxy");
            return run(config, this::proxy);
        }
    }

    /// Runs a server until it fails.
    ///
    /// @param server starts it, and returns the error
    /// @throws ClusterDiscovery.FullCluster if a proxy is to be started instead
    private ExitCode run(
            ServerConfig config, BiFunction<ServerConfig, Assembly, Throwable> server) {
        var assembly = new Assembly();
        hook.guard(assembly, config.member());
        try {
            Throwable failure = server.apply(config, assembly);
            hook.disarm();
            return broken(failure, assembly);
        } catch (Assembly.ClosedAssembly e) {
            return ExitCode.STOPPED;
        } catch (Throwable e) {
            if (e instanceof ClusterDiscovery.FullCluster full
                    && config.process().proxy().fallback()) {
                assembly.close();
                throw full;
            }
            if (!hook.disarm()) {
                return ExitCode.STOPPED; // a consequence of the shutdown
            }
            assembly.close();
            return refuse(StartFailure.of(e));
        }
    }

    /// Starts and runs the HTTP proxy. Returns only if a signal ends the process.
    private Throwable proxy(ServerConfig config, Assembly assembly) {
        new ProxyAssembler(config, PluginCatalog.open(pluginDirectory(config)), assembly).start();
        notifier.ready();
        SystemdWatchdog.startWithoutReads(notifier, Clock.SYSTEM);
        return new CompletableFuture<Throwable>().join();
    }

    /// Starts and runs the server. Returns only after a fatal error in a loop; after a signal, the
    /// shutdown hook ends the process.
    ///
    /// @return the error that ended the loop
    private Throwable serveUntilBroken(ServerConfig config, Assembly assembly) {
        PluginCatalog plugins = PluginCatalog.open(pluginDirectory(config));
        var assembler = new ServerAssembler(config, plugins, assembly);
        RunningMember member = assembler.startMember(notifier::starting);
        await(CompletableFuture.anyOf(member.ready(), member.failure()));
        if (!member.failure().isDone()) {
            OldGeneration.watch();
            LOG.info("ready to serve client requests");
            Optional<URI> console = assembler.serveClients();
            notifier.ready();
            SystemdWatchdog.start(notifier, () -> member.probe(true), Clock.SYSTEM);
            if (conversational) {
                System.err.print(StartMessage.text(assembler.clientUrl(), console));
            }
        }
        return await(member.failure());
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static Optional<Path> pluginDirectory(ServerConfig config) {
        return config.storage().pluginDirectory().or(ServerProcess::installed);
    }

    private static Optional<Path> installed() {
        return Optional.of(Path.of(System.getProperty("java.home"), "plugins"))
                .filter(Files::isDirectory);
    }

    /// Logs the fatal error of a loop and closes the remaining parts. The member no longer
    /// acknowledges requests at this point.
    private static ExitCode broken(Throwable failure, Assembly assembly) {
        ExitCode code = ExitCode.of(failure);
        if (failure instanceof RemovedMember) {
            LOG.warn("server error", "error", failure.getMessage());
            LOG.warn("data-dir used by this member must be removed");
            assembly.close();
            return code;
        }
        if (code == ExitCode.BROKEN_INVARIANT) {
            LOG.failure("stopping after an internal error", failure);
        }
        LOG.fatal("stopping after a fatal error", "error", failure, "reason", code,
                "exit-code", code.number());
        assembly.close();
        return code;
    }

    private ExitCode refuse(RefusedStart refusal) {
        if (conversational) {
            System.err.println(
                    "kvd cannot start: " + refusal.getMessage() + ": " + refusal.reason());
            refusal.nextStep().ifPresent(step -> System.err.println("Next: " + step));
        } else {
            LOG.fatal(refusal.getMessage(), "error", refusal.reason(),
                    "next-step", refusal.nextStep().orElse(""));
        }
        return ExitCode.REFUSED;
    }
}
