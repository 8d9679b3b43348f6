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
import kv.harness.Cluster;
import kv.harness.Command;
import kv.harness.Image;
import kv.harness.Member;
import kv.harness.Ports;
import kv.harness.Program;

/// Lets many commands meet one [Trouble] at the same time, at one member. Used by one thread.
///
/// The result of a command is `ends 1` if it exits with code 1 during the fault, `then ends 0` if
/// it exits with code 0 only after the fault, and otherwise `goes on`. The keys and files that it
/// has left follow after a semicolon.
final class TroubleRound implements AutoCloseable {

    /// Number of kvsh processes that start at a time; small, because each needs much CPU time.
    private static final int PROCESSES = 8;
    /// Extra wait during the fault, to catch a command that exits although it should keep running.
    private static final long MOMENT_MS = 300;

    private final Trouble trouble;
    private final Path folder;
    private final Program program;
    private final Cluster cluster;
    private final Ports ports = new Ports();
    private final Map<Use, Site> sites = new LinkedHashMap<>();
    private final Map<Use, String> results = new LinkedHashMap<>();
    private final Map<Use, String> printed = new LinkedHashMap<>();
    private final List<Silence> silences = new ArrayList<>();
    private long memberId;

    /// Decides how long a fault lasts, by waiting for the commands that exit during it.
    @FunctionalInterface
    interface Patience {
        /// Returns when all commands that will exit during the fault have exited.
        void await(Map<Use, Attempt> runs) throws IOException;
    }

    /// @param program the server; with etcd, its etcdctl runs the commands, and with kvd, kvsh does
    TroubleRound(Trouble trouble, Program program, Path parent) throws IOException {
        this.trouble = trouble;
        this.program = program;
        folder = Files.createDirectory(parent.resolve(trouble.name()));
        cluster = new Cluster(folder, "--bcrypt-cost=4").add(trouble.members(), program);
    }

    /// Runs the commands, and returns their results.
    Map<Use, String> run(List<Use> uses, Patience patience) throws IOException {
        memberId = cluster.start().member(1).id();
        for (Use use : uses) {
            sites.put(use, new Site(use, cluster.member(1), folder));
        }
        for (List<Use> group : groups(uses)) {
            Map<Use, Attempt> runs = new LinkedHashMap<>();
            try {
                meet(group, runs, patience);
            } finally {
                for (Attempt run : runs.values()) {
                    run.close();
                }
            }
        }
        return results;
    }

    /// What a command has printed, to explain a wrong result.
    String printed(Use use) {
        return printed.get(use);
    }

    private List<List<Use>> groups(List<Use> uses) {
        boolean canDisturb = trouble == Trouble.ALARM || trouble == Trouble.CLOSED_OUTPUT;
        int size = program.isKvd() && needsProcess() ? PROCESSES : uses.size();
        return Stream.concat(uses.stream().filter(use -> !(canDisturb && use.disturbs()))
                        .gather(Gatherers.windowFixed(size)),
                uses.stream().filter(use -> canDisturb && use.disturbs()).map(List::of)).toList();
    }

    private boolean needsProcess() {
        return trouble.isSignal() || trouble == Trouble.CLOSED_OUTPUT;
    }

    private void meet(List<Use> group, Map<Use, Attempt> runs, Patience patience)
            throws IOException {
        group.forEach(use -> sites.get(use).grantLease());
        startWork(group.stream().filter(trouble::follows).toList(), runs);
        trouble.begin(cluster);
        for (Use use : group) {
            if (!trouble.follows(use)) {
                runs.put(use, start(use, cluster.member(1).clientUrl().getAuthority()));
            } else if (trouble.isSignal() && runs.get(use) instanceof Attempt.Spawned run
                    && !run.ended()) {
                run.process().signal(trouble.name().substring("SIG".length()));
            }
        }
        patience.await(runs);
        Await.pause(MOMENT_MS);
        List<Use> ended = group.stream().filter(use -> runs.get(use).ended()).toList();
        trouble.end(cluster);
        observe(runs, ended);
    }

    private void startWork(List<Use> uses, Map<Use, Attempt> runs) throws IOException {
        Map<Use, Use.Probe> running = new LinkedHashMap<>();
        for (Use use : uses) {
            if (use.lasts()) {
                runs.put(use, start(use, cluster.member(1).clientUrl().getAuthority()));
                running.put(use, use.running());
            } else {
                var silence = new Silence();
                silences.add(silence);
                runs.put(use, start(use, silence.endpoint()));
                running.put(use, _ -> silence.called());
            }
        }
        for (Use use : uses) {
            await(use, "is at work", runs.get(use), running.get(use));
        }
    }

    private void observe(Map<Use, Attempt> runs, List<Use> ended) throws IOException {
        // Give all long-running commands their work first, so that the slowest has time to notice
        // it.
        for (Use use : runs.keySet()) {
            if (use.lasts() && !runs.get(use).ended()) {
                use.working().ask(runs.get(use));
            }
        }
        for (Use use : runs.keySet()) {
            Attempt run = runs.get(use);
            await(use, "works or ends", run, use.working());
            results.put(use, (!run.ended() ? "goes on" : (ended.contains(use) ? "" : "then ")
                    + "ends " + exitCode(use, run)) + "; " + String.join(" ", run.site().left()));
            printed.put(use, run.printed());
        }
    }

    /// An interrupted `check perf` passes or fails by the machine's speed so far, so both results
    /// count as exit code 1.
    private int exitCode(Use use, Attempt run) {
        boolean verdict = trouble == Trouble.SIGINT && use.name().equals("check perf");
        return verdict && run.exitCode() == 0 ? 1 : run.exitCode();
    }

    private void await(Use use, String what, Attempt run, Use.Probe probe) throws IOException {
        Await.until(trouble + ": " + use.name() + " " + what, () -> run.ended() || probe.ask(run));
    }

    private Attempt start(Use use, String endpoint) throws IOException {
        Site site = sites.get(use);
        List<String> words = Stream.of(List.of("--endpoints=" + endpoint), trouble.flags(use),
                site.words(endpoint, use.line().contains("{url}") ? ports.reserveUrl() : "",
                        memberId)).flatMap(List::stream).toList();
        // `edit` needs a process, because an environment variable names the editor.
        if (program.isKvd() && !needsProcess() && !use.name().equals("edit")) {
            return Attempt.embed(site, words);
        }
        Command client = program.isKvd() ? Image.BUILT.kvsh()
                : Command.of(program.path().resolveSibling("etcdctl"));
        return Attempt.spawn(site, client.with(words), trouble == Trouble.CLOSED_OUTPUT);
    }

    @Override
    public void close() throws IOException {
        cluster.members().forEach(Member::kill);
        cluster.close();
        ports.close();
        for (Silence silence : silences) {
            silence.close();
        }
    }
}
