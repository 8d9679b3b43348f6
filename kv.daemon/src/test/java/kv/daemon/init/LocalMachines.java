package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.daemon.ToolRunner;
import kv.server.Kvd;
import kv.server.StartException;

/// Runs the commands that `kvd init` prints in a real shell, for real members in this JVM.
///
/// Each loopback address stands for a machine, and all share one file system. Scripts replace
/// `ssh`, `rsync` and the programs that need root. `systemctl`, `kvd` and `kvsh` call this class.
final class LocalMachines implements AutoCloseable {

    private static final int READY_SECONDS = 30;
    private static final String CALL_TEST = """
            [ "$1" != check-config ] || cat >"${0%/*}/stdin"
            (IFS='|'; echo "${0##*/}|$MACHINE|$*") >&4
            read -r status <&3
            exit "$status"
            """;
    private static final Map<String, String> PROGRAMS = Map.of(
            "ssh", "[ $1 != -n ] || shift; MACHINE=${1#root@} exec sh -c \"$2\"",
            "rsync", """
                    [ -z "$FAILING" ] && shift 2 || exit
                    for target; do :; done
                    while [ $# -gt 1 ]; do cp -R "$1" "${target#root@*:}" || exit; shift; done""",
            "install", "mkdir -p \"$6\"",
            "runuser", "shift 3; exec \"$@\"",
            "mv", "[ -z \"$FAILING\" ] && command -p mv \"$2\" \"$3\"",
            "systemctl", CALL_TEST, "kvd", CALL_TEST, "kvsh", CALL_TEST);

    private final Path folder;
    private final InitRunner init;
    private final Map<String, Kvd> serversByHost = new TreeMap<>();
    private boolean failing;

    LocalMachines(Path folder, InitRunner init) throws IOException {
        this.folder = folder;
        this.init = init;
        Path bin = Files.createDirectories(folder.resolve("bin"));
        for (var program : PROGRAMS.entrySet()) {
            Path file = bin.resolve(program.getKey());
            Files.writeString(file, "#!/bin/sh\n" + program.getValue());
            assertTrue(file.toFile().setExecutable(true));
        }
    }

    /// The commands of each numbered step that has any, without the final check.
    static List<List<String>> steps(String printed) {
        List<List<String>> steps = new ArrayList<>();
        for (String line : printed.lines().toList()) {
            if (line.matches("\\d+\\. .*")) {
                steps.add(new ArrayList<>());
            } else if (line.startsWith("     ") && !line.contains("kvd init check")) {
                steps.getLast().add(line.strip().replaceFirst(" &&$", ""));
            }
        }
        steps.removeIf(List::isEmpty);
        return steps;
    }

    void follow(String printed) throws IOException {
        for (List<String> step : steps(printed)) {
            for (String command : step) {
                assertTrue(run(command), command + "\nof\n" + printed);
            }
        }
    }

    /// Runs a command while every program that changes something fails. A member still stops.
    void runWithFailure(String command) throws IOException {
        failing = true;
        run(command);
        failing = false;
    }

    Set<String> runningHosts() {
        return serversByHost.keySet();
    }

    /// @return whether the command has succeeded, or has an error that its step says to ignore
    boolean run(String command) throws IOException {
        Path errors = Files.createTempFile(folder, "errors", "");
        var builder = new ProcessBuilder("sh", "-c", "exec 3<&0 4>&1 >/dev/null; "
                + command.replace("/etc/default/kvd", "default-$MACHINE"));
        builder.environment().clear();
        builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("FAILING", failing ? "yes" : "");
        Process shell = builder.directory(folder.toFile()).redirectError(errors.toFile()).start();
        try (var calls = shell.inputReader(); var replies = shell.outputWriter()) {
            for (String call = calls.readLine(); call != null; call = calls.readLine()) {
                replies.write(onCall(List.of(call.split("\\|"))) ? "0\n" : "1\n");
                replies.flush();
            }
        }
        return shell.onExit().join().exitValue() == 0
                || Files.readString(errors).contains("File exists");
    }

    private boolean onCall(List<String> call) throws IOException {
        List<String> words = call.subList(2, call.size());
        try {
            if (call.getFirst().equals("systemctl")) {
                return systemctl(call.get(1), words);
            } else if (failing) {
                return false;
            } else if (words.getFirst().equals("check-config")) {
                return ToolRunner.checkConfig(folder.resolve("bin/stdin")) == 0;
            } else if (call.getFirst().equals("kvsh")) {
                AdminCalls.run(init.root(), words);
            } else if (words.getFirst().equals("init")) {
                follow(init.run(0, String.join(" ", words.subList(1, words.size()))
                        .replace(" --dir " + init.root(), "")));
            } else {
                return ToolRunner.run(words) == 0;
            }
            return true;
        } catch (KvException | StartException | IllegalArgumentException failure) {
            System.out.println(call + " failed: " + failure);
            return false;
        }
    }

    private boolean systemctl(String host, List<String> words) throws IOException {
        String verb = words.getFirst();
        if (verb.equals("enable") || verb.equals("start") && serversByHost.containsKey(host)) {
            return true;
        }
        Optional.ofNullable(serversByHost.remove(host)).ifPresent(Kvd::close);
        if (verb.equals("disable") || failing) {
            return verb.equals("disable");
        }
        String[] variable =
                Files.readAllLines(folder.resolve("default-" + host)).getLast().split("=", 2);
        Kvd server = Kvd.builder().environment(Map.of(variable[0], variable[1])).start();
        serversByHost.put(host, server);
        if (!words.contains("--no-block")) {
            server.ready().copy().orTimeout(READY_SECONDS, TimeUnit.SECONDS).join();
        }
        return true;
    }

    @Override
    public void close() {
        serversByHost.values().forEach(Kvd::close);
    }
}
