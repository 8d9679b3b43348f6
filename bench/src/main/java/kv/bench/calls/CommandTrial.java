package kv.bench.calls;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.bench.contest.CallTarget;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerProcess;
import kv.bench.process.ProcessCosts;

/// Times whole processes of kvsh and kvd, or of etcdctl and etcdutl, which must be beside the
/// turn's server. Used by one thread.
final class CommandTrial {

    private static final int FEW_KEYS = 1_000;
    private static final int VALUE_BYTES = 270;
    private static final long POLL_MS = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final List<String> SNAPSHOT_COMMANDS = List.of("save", "status", "restore");
    /// etcdctl has none of these for keys, so they are compared with its `json`.
    private static final List<String> KVSH_FORMATS =
            List.of("jsonl", "yaml", "csv", "spreadsheet", "decoded");
    private static final List<Listing> LISTINGS = Stream.concat(
            Stream.concat(Stream.of("simple", "keys-only", "protobuf", "json", "fields"),
                    KVSH_FORMATS.stream()).map(format -> new Listing("get", format)),
            Stream.of(new Listing("watch", "simple"), new Listing("watch", "json"))).toList();

    private final Contest.Turn turn;
    private final Selection selection;
    private final ServerProcess server;
    private final RowFailures failures;
    private final boolean isKvd;
    private final Map<Listing, Cost> measured = new HashMap<>();

    /// A command that prints all keys.
    private record Listing(String command, String format) {

        String name() {
            return "kvsh/" + command + "-" + format;
        }
    }

    private record Cost(double micros, double cpuMicros) {
    }

    private CommandTrial(Contest.Turn turn, Selection selection, ServerProcess server) {
        this.turn = turn;
        this.selection = selection;
        this.server = server;
        failures = new RowFailures(turn);
        isKvd = Path.of(turn.binary()).endsWith("kvd");
    }

    static List<String> names() {
        return Stream.of(Stream.of("kvsh/get-one"), LISTINGS.stream().map(Listing::name),
                SNAPSHOT_COMMANDS.stream().flatMap(command ->
                        Stream.of("snapshot/" + command + "-few", "snapshot/" + command)))
                .flatMap(names -> names).toList();
    }

    /// @param backend the program of the server, which is the same in all turns
    static void run(Inputs inputs, int keyCount, Selection selection, String backend,
            Contest.Turn turn) throws IOException, InterruptedException {
        CommandTrial trial;
        try (ServerProcess server = ServerTrials.process(backend, turn, "member");
                var connections = Connections.open(server.endpoint())) {
            server.start();
            trial = new CommandTrial(turn, selection, server);
            var filler = new Filler(new Client(connections), inputs);
            KeySet few = inputs.keys("some", FEW_KEYS, VALUE_BYTES);
            filler.put(few, 0);
            trial.row("kvsh/get-one", CallTarget.SHORT_COMMAND, () -> trial.execute(
                    trial.shell("get", few.key(0).toStringUtf8()), few.value(0).toStringUtf8(), 1));
            trial.snapshots("-few", CallTarget.SHORT_COMMAND, FEW_KEYS);
            KeySet many = inputs.keys("many", keyCount, VALUE_BYTES);
            filler.put(many, 0);
            for (Listing listing : LISTINGS) {
                trial.row(listing.name(), CallTarget.SHELL, () -> trial.list(listing, many));
            }
            trial.snapshots("", CallTarget.SNAPSHOT_COMMAND, FEW_KEYS + keyCount);
        }
        trial.failures.endTurn();
    }

    /// Runs a command and checks its result.
    private interface Timed {

        Cost run() throws IOException, InterruptedException;
    }

    private void row(String name, CallTarget target, Timed command) throws InterruptedException {
        if (selection.has(name)) {
            LoadMeter.awaitQuiet(server);
            failures.attempt(name, () -> {
                Cost cost = command.run();
                turn.read(name, target, cost.micros(), cost.cpuMicros());
            });
        }
    }

    private Cost list(Listing wanted, KeySet keys) throws IOException, InterruptedException {
        Listing listing = !isKvd && KVSH_FORMATS.contains(wanted.format())
                ? new Listing("get", "json") : wanted;
        if (!measured.containsKey(listing)) {
            boolean keysOnly = listing.format().equals("keys-only");
            List<String> command = shell(listing.command(), keys.prefix(), "--prefix",
                    keysOnly ? "--keys-only" : "--write-out=" + listing.format());
            if (listing.command().equals("watch")) {
                command.add("--rev=1");
            }
            // The prefix has 12 bytes, so the base64 of each key begins with that of the prefix.
            Cost cost = execute(command, listing.format().equals("json")
                    ? Base64.getEncoder().encodeToString(
                            keys.prefix().getBytes(StandardCharsets.UTF_8))
                    : keys.prefix(), keys.count());
            if (!keysOnly && Files.size(output()) < keys.totalBytes()) {
                throw new IOException("the output lacks values");
            }
            measured.put(listing, cost);
        }
        return measured.get(listing);
    }

    private void snapshots(String ending, CallTarget target, int keyCount)
            throws InterruptedException {
        Path file = turn.directory().resolve("snapshot" + ending + ".db");
        row("snapshot/save" + ending, target, () -> save(file, keyCount));
        row("snapshot/status" + ending, target, () -> execute(
                List.of(offlineTool(), "snapshot", "status", saved(file, keyCount), "-w", "json"),
                "\"totalKey\":" + keyCount + ",", 1));
        row("snapshot/restore" + ending, target, () -> restore(saved(file, keyCount), keyCount));
    }

    private String saved(Path file, int keyCount) throws IOException, InterruptedException {
        if (!Files.exists(file)) {
            save(file, keyCount);
        }
        return file.toString();
    }

    private Cost save(Path file, int keyCount) throws IOException, InterruptedException {
        Cost cost = execute(shell("snapshot", "save", file.toString()), "Snapshot saved", 1);
        if (Files.size(file) < (long) keyCount * VALUE_BYTES) {
            throw new IOException(file + " is too small");
        }
        return cost;
    }

    private Cost restore(String file, int keyCount) throws IOException, InterruptedException {
        try (ServerProcess restored =
                ServerTrials.process(turn.binary(), turn, "restored" + keyCount);
                var connections = Connections.open(restored.endpoint())) {
            Cost cost = time(() -> restored.restore(offlineTool(), "snapshot", "restore", file));
            restored.start();
            Checks.requireCount(keyCount, new Client(connections).call(Methods.RANGE,
                    RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("/"))
                            .setRangeEnd(ByteString.copyFromUtf8("0")).setCountOnly(true))
                    .getCount(), "restored keys");
            return cost;
        }
    }

    private List<String> shell(String... arguments) {
        List<String> command = new ArrayList<>(List.of(sibling(isKvd ? "kvsh" : "etcdctl"),
                "--endpoints", server.endpoint(), "--dial-timeout=1m", "--command-timeout=5m"));
        command.addAll(List.of(arguments));
        return command;
    }

    private String offlineTool() {
        return sibling(isKvd ? "kvd" : "etcdutl");
    }

    private String sibling(String name) {
        return Path.of(turn.binary()).resolveSibling(name).toString();
    }

    private Path output() {
        return turn.directory().resolve("output");
    }

    /// Runs a command whose output must have a marker so many times. A watch is ended at the last.
    private Cost execute(List<String> command, String marker, int count)
            throws IOException, InterruptedException {
        Path errors = turn.directory().resolve("errors");
        boolean endless = command.contains("watch");
        Files.write(output(), new byte[0]);
        try (var printed = new CommandOutput(output(), marker)) {
            Cost cost = time(() -> {
                Process process = new ProcessBuilder(command).redirectOutput(output().toFile())
                        .redirectError(errors.toFile()).start();
                process.getOutputStream().close();
                if (!succeeds(process, () -> endless && printed.count() >= count)) {
                    throw new IOException(command.getFirst() + ": " + Files.readString(errors));
                }
            });
            Checks.requireCount(count, printed.count(), "times " + marker);
            return cost;
        }
    }

    /// Whether an endless command has printed enough.
    private interface Finished {

        boolean test() throws IOException;
    }

    private static boolean succeeds(Process process, Finished finished)
            throws IOException, InterruptedException {
        long endNs = System.nanoTime() + TIMEOUT.toNanos();
        try {
            while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                if (finished.test()) {
                    return true;
                }
                if (System.nanoTime() - endNs > 0) {
                    throw new IOException("no end within " + TIMEOUT.toMinutes() + " minutes");
                }
            }
            return process.exitValue() == 0;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static Cost time(RowFailures.Row command) throws IOException, InterruptedException {
        var own = new ProcessCosts(ProcessHandle.current().pid());
        double cpuSeconds = own.endedChildrenCpuSeconds();
        long startNs = System.nanoTime();
        command.measure();
        return new Cost((System.nanoTime() - startNs) / 1e3,
                (own.endedChildrenCpuSeconds() - cpuSeconds) * 1e6);
    }
}
