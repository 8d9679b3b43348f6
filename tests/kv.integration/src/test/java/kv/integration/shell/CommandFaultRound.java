package kv.integration.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.ServerProgram;

/// Lets many commands meet one [CommandFault] at the same time, at one member. Used by one thread.
///
/// The result of a command is `ends 1` if it exits with code 1 during the fault, `then ends 0` if
/// it exits with code 0 only after the fault, and otherwise `goes on`. The keys and files that it
/// has left follow after a semicolon.
final class CommandFaultRound implements AutoCloseable {

    /// Number of kvsh processes that start at a time; small, because each needs much CPU time.
    private static final int MAX_PARALLEL_PROCESSES = 8;
    /// Extra wait during the fault, to catch a command that exits although it should keep running.
    private static final long EXIT_GRACE_MS = 300;

    private final CommandFault fault;
    private final Path folder;
    private final ServerProgram program;
    private final ProcessCluster cluster;
    private final ReservedPorts ports = new ReservedPorts();
    private final Map<CommandUse, CommandFixture> fixtures = new LinkedHashMap<>();
    private final Map<CommandUse, String> results = new LinkedHashMap<>();
    private final Map<CommandUse, String> outputs = new LinkedHashMap<>();
    private final List<SilentServer> silentServers = new ArrayList<>();
    private long memberId;

    /// Decides how long a fault lasts, by waiting for the commands that exit during it.
    @FunctionalInterface
    interface ExitWaiter {
        /// Returns when all commands that will exit during the fault have exited.
        void await(Map<CommandUse, CommandRun> runs) throws IOException;
    }

    /// @param program the server; with etcd, its etcdctl runs the commands, and with kvd, kvsh does
    CommandFaultRound(CommandFault fault, ServerProgram program, Path parent) throws IOException {
        this.fault = fault;
        this.program = program;
        folder = Files.createDirectory(parent.resolve(fault.name()));
        cluster = new ProcessCluster(folder, "--bcrypt-cost=4").add(fault.memberCount(), program);
    }

    /// Runs the commands, and returns their results.
    Map<CommandUse, String> run(List<CommandUse> uses, ExitWaiter patience) throws IOException {
        memberId = cluster.start().member(1).id();
        for (CommandUse use : uses) {
            fixtures.put(use, new CommandFixture(use, cluster.member(1), folder));
        }
        for (List<CommandUse> group : groups(uses)) {
            Map<CommandUse, CommandRun> runs = new LinkedHashMap<>();
            try {
                runUnderFault(group, runs, patience);
            } finally {
                for (CommandRun run : runs.values()) {
                    run.close();
                }
            }
        }
        return results;
    }

    /// What a command has printed, to explain a wrong result.
    String output(CommandUse use) {
        return outputs.get(use);
    }

    private List<List<CommandUse>> groups(List<CommandUse> uses) {
        boolean canDisturb = fault == CommandFault.ALARM || fault == CommandFault.CLOSED_OUTPUT;
        int size = program.isKvd() && needsProcess() ? MAX_PARALLEL_PROCESSES : uses.size();
        return Stream.concat(
                uses.stream().filter(use -> !(canDisturb && use.affectsOtherCommands()))
                        .gather(Gatherers.windowFixed(size)),
                uses.stream().filter(use -> canDisturb && use.affectsOtherCommands())
                        .map(List::of)).toList();
    }

    private boolean needsProcess() {
        return fault.isSignal() || fault == CommandFault.CLOSED_OUTPUT;
    }

    private void runUnderFault(List<CommandUse> group, Map<CommandUse, CommandRun> runs,
            ExitWaiter patience) throws IOException {
        group.forEach(use -> fixtures.get(use).grantLease());
        startWork(group.stream().filter(fault::beginsAfterStartOf).toList(), runs);
        fault.begin(cluster);
        for (CommandUse use : group) {
            if (!fault.beginsAfterStartOf(use)) {
                runs.put(use, start(use, cluster.member(1).clientUrl().getAuthority()));
            } else if (fault.isSignal() && runs.get(use) instanceof CommandRun.Spawned run
                    && !run.hasEnded()) {
                run.process().signal(fault.name().substring("SIG".length()));
            }
        }
        patience.await(runs);
        Await.pause(EXIT_GRACE_MS);
        List<CommandUse> ended = group.stream().filter(use -> runs.get(use).hasEnded()).toList();
        fault.end(cluster);
        collectResults(runs, ended);
    }

    private void startWork(List<CommandUse> uses, Map<CommandUse, CommandRun> runs)
            throws IOException {
        Map<CommandUse, CommandUse.Probe> running = new LinkedHashMap<>();
        for (CommandUse use : uses) {
            if (use.isLongRunning()) {
                runs.put(use, start(use, cluster.member(1).clientUrl().getAuthority()));
                running.put(use, use.startProbe());
            } else {
                var silence = new SilentServer();
                silentServers.add(silence);
                runs.put(use, start(use, silence.endpoint()));
                running.put(use, _ -> silence.hasClient());
            }
        }
        for (CommandUse use : uses) {
            await(use, "is at work", runs.get(use), running.get(use));
        }
    }

    private void collectResults(Map<CommandUse, CommandRun> runs, List<CommandUse> ended)
            throws IOException {
        // Give all long-running commands their work first, so the slowest has time to notice it.
        for (CommandUse use : runs.keySet()) {
            if (use.isLongRunning() && !runs.get(use).hasEnded()) {
                use.progressProbe().ask(runs.get(use));
            }
        }
        for (CommandUse use : runs.keySet()) {
            CommandRun run = runs.get(use);
            await(use, "works or ends", run, use.progressProbe());
            results.put(use, (!run.hasEnded() ? "goes on" : (ended.contains(use) ? "" : "then ")
                    + "ends " + exitCode(use, run)) + "; "
                    + String.join(" ", run.fixture().remainingKeysAndFiles()));
            outputs.put(use, run.output());
        }
    }

    /// An interrupted `check perf` passes or fails by the machine's speed so far, so both results
    /// count as exit code 1.
    private int exitCode(CommandUse use, CommandRun run) {
        boolean verdict = fault == CommandFault.SIGINT && use.name().equals("check perf");
        return verdict && run.exitCode() == 0 ? 1 : run.exitCode();
    }

    private void await(CommandUse use, String what, CommandRun run, CommandUse.Probe probe)
            throws IOException {
        Await.until(fault + ": " + use.name() + " " + what, () -> run.hasEnded() || probe.ask(run));
    }

    private CommandRun start(CommandUse use, String endpoint) throws IOException {
        CommandFixture fixture = fixtures.get(use);
        List<String> words = Stream.of(List.of("--endpoints=" + endpoint), fault.flags(use),
                fixture.commandLine(endpoint,
                        use.arguments().contains("{url}") ? ports.reserveUrl() : "",
                        memberId)).flatMap(List::stream).toList();
        // `edit` needs a process, because an environment variable names the editor.
        if (program.isKvd() && !needsProcess() && !use.name().equals("edit")) {
            return CommandRun.embed(fixture, words);
        }
        ExternalCommand client = program.isKvd() ? LinkedImage.BUILT.kvsh()
                : ExternalCommand.of(program.path().resolveSibling("etcdctl"));
        return CommandRun.spawn(fixture, client.with(words), fault == CommandFault.CLOSED_OUTPUT);
    }

    @Override
    public void close() throws IOException {
        cluster.members().forEach(ProcessMember::kill);
        cluster.close();
        ports.close();
        for (SilentServer silence : silentServers) {
            silence.close();
        }
    }
}
