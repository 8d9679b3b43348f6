package kv.daemon.program;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.spi.program.ProgramProvider;
import kv.api.spi.program.ProgramRefusal;
import kv.api.text.SecretRedactor;
import kv.api.text.TerminalDetector;
import kv.client.run.RunScript;
import kv.daemon.process.ServiceNotifier;
import kv.daemon.process.SignalExit;
import kv.daemon.process.SystemdWatchdog;
import kv.daemon.process.ThreadShortage;
import kv.member.config.LogConfig;
import kv.member.log.Log;
import kv.member.log.Logging;
import kv.member.loop.Clock;
import kv.server.plugin.ProgramPlugins;

/// A process that runs a program in place of a member. Confined to the main thread; after a signal,
/// a shutdown hook stops the program.
public final class ProgramProcess {

    private static final Log LOG = Log.of(ProgramProcess.class);
    private static final LogConfig LOGGING =
            new LogConfig(System.Logger.Level.INFO, Optional.empty(), List.of("stderr"));
    private static final String START = "start";

    private final ProgramProvider program;
    private final ProgramPlugins plugins;
    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    /// @param program the program to run
    /// @param plugins the plugins that the program may use
    /// @param environment the environment variables of the process
    /// @param out receives the help text
    /// @param err receives errors in the command line
    public ProgramProcess(ProgramProvider program, ProgramPlugins plugins,
            Map<String, String> environment, PrintStream out, PrintStream err) {
        this.program = program;
        this.plugins = plugins;
        this.environment = environment;
        this.out = out;
        this.err = err;
    }

    /// Runs the program until a signal ends the process.
    ///
    /// @param arguments the arguments after the program's name
    /// @return the exit code if the program did not start: 0 if it printed its help, otherwise 1
    public int run(List<String> arguments) {
        try {
            List<String> words = CommandFirst.of(arguments, List.of(START));
            boolean start = !words.isEmpty() && words.getFirst().equals(START);
            List<String> rest = start ? words.subList(1, words.size()) : words;
            Optional<ProgramValues> values =
                    ProgramLine.read(start ? program.flags() : List.of(), rest);
            if (start && values.isPresent()) {
                return serve(values.get().under(new RunScript(environment)), arguments);
            }
            out.print(start ? ProgramHelp.start(program) : ProgramHelp.overview(program));
            return 0;
        } catch (BadProgramLine e) {
            err.println("Error: " + e.getMessage());
            err.println(ProgramHelp.usage(program));
            return 1;
        }
    }

    private int serve(ProgramValues values, List<String> arguments) {
        Logging.installForServer(LOGGING, TerminalDetector.isStderrTerminal());
        LOG.info("Running: ", "args", SecretRedactor.redactArguments(arguments));
        ThreadShortage.watch(() -> ThreadShortage.EXIT_CODE);
        var notifier = new ServiceNotifier(environment);
        var host = new HostedProgram(plugins);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("kvd-stop")
                .unstarted(() -> stop(host, notifier)));
        try {
            program.start(values, host);
            notifier.ready();
            SystemdWatchdog.startWithoutReads(notifier, Clock.SYSTEM);
            return new CompletableFuture<Integer>().join();
        } catch (ProgramRefusal | UncheckedIOException e) {
            // Passes the log's queue, so it follows the records and cannot hold up the exit.
            System.err.println(e.getMessage());
        }
        return 1;
    }

    private static void stop(HostedProgram host, ServiceNotifier notifier) {
        Optional<SignalExit.Signal> signal = SignalExit.current();
        Logging.keepThroughStop();
        signal.ifPresent(received -> {
            LOG.info("received signal; shutting down", "signal", received.text());
            notifier.stopping();
        });
        host.close();
        signal.ifPresent(SignalExit::by);
        Logging.flush();
    }
}
