package kv.bench.production;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import picocli.CommandLine.Option;

/// Measures the time of one `get` command with `kvsh` or `etcdctl`, which is taken from the
/// directory of the server's binary.
final class ShellTrial {

    private static final String VALUE = "the-stored-value";

    @Option(names = "--commands", description = "Runs of get. Their median counts.",
            defaultValue = "5")
    private int commands;

    void run(TrialEnvironment env) throws IOException, InterruptedException {
        Path server = Path.of(env.turn().binary());
        String shell =
                server.resolveSibling(server.endsWith("kvd") ? "kvsh" : "etcdctl").toString();
        try (ServerProcess plain = new ServerProcess(server.toString(), env.newDirectory())) {
            plain.start();
            env.recordMeasure(Measure.SHELL_GET,
                    medianGetMs(List.of(shell, "--endpoints", plain.endpoint())));
        }
        try (ServerProcess secured = env.newMember()) {
            secured.start();
            BenchCertificates files = env.certificates();
            env.recordMeasure(Measure.SHELL_TLS_GET, medianGetMs(List.of(shell,
                    "--endpoints", secured.endpoint(), "--cacert", files.file("ca.crt"),
                    "--cert", files.file("client.crt"), "--key", files.file("client.key"))));
        }
    }

    private double medianGetMs(List<String> shell) throws IOException, InterruptedException {
        execute(shell, "OK", "put", "key", VALUE);
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < commands; i++) {
            long from = System.nanoTime();
            execute(shell, VALUE, "get", "key");
            millis.add((System.nanoTime() - from) / 1e6);
        }
        return TrialEnvironment.median(millis);
    }

    private static void execute(List<String> shell, String expected, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(shell);
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0 || !said.contains(expected)) {
            throw new IllegalStateException(shell.getFirst() + " has failed: " + said);
        }
    }
}
