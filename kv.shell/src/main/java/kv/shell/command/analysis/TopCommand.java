package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import kv.client.keys.Separator;
import kv.client.traffic.ClientTraffic;
import kv.client.usage.ChangeCounts;
import kv.client.usage.ChangeCounts.Count;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `top [PREFIX]`, which finds the keys that change most often, or the busiest clients.
@Command(name = "top", aliases = "hotkeys", description = {
    "Watches all keys that start with PREFIX for some time, and prints those that changed most"
            + " often.",
    "Ctrl-C ends the watch early. With --clients it prints who loads the cluster instead."},
        footer = "Example: top /registry/ --time 30s --depth 1")
public final class TopCommand implements Callable<Integer> {

    private static final int COUNTERS = 100_000;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[KEY_PREFIX]")
    private List<String> arguments = List.of();

    @Option(names = "--time", paramLabel = "TIME", defaultValue = "10s",
            description = "how long to watch (default: ${DEFAULT-VALUE})")
    private Duration time = Duration.ofSeconds(10);

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
            description = "number of keys or clients (default: ${DEFAULT-VALUE})")
    private int limit = 20;

    @Option(names = {"-L", "--depth"}, paramLabel = "N",
            description = "add up the changes of folders N levels below PREFIX")
    private int depth;

    @Option(names = "--separator", paramLabel = "TEXT", defaultValue = "/",
            description = "text between the levels of a key (default: ${DEFAULT-VALUE})")
    private String separator = "/";

    @Option(names = "--clients", description = "print the requests of the last 10 to 20 seconds"
            + " at all members by user, address and prefix; needs the role root")
    private boolean clients;

    /// @param kvsh the shared flags, connection and streams
    public TopCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (limit < 1 || depth < 0 || separator.isEmpty()) {
            throw Invocation.badArguments(
                    "top needs a limit above 0, a depth of at least 0 and a separator");
        }
        if (clients) {
            if (!arguments.isEmpty()) {
                throw Invocation.badArguments("top --clients takes no prefix");
            }
            new ClientTables(kvsh, limit).print(kvsh.connection().atMembers(ClientTraffic::read));
            return 0;
        }
        ByteString prefix = Prefixes.of(kvsh, "top", arguments);
        ChangeCounts counts = new ChangeCounts(COUNTERS);
        long startNs;
        try (LiveChanges changes = new LiveChanges(kvsh.connection(), prefix, events ->
                events.forEach(event -> counts.add(name(event.getKv().getKey(), prefix))));
                Progress progress = kvsh.progress()) {
            changes.awaitStart(kvsh.connection().timeout().limit());
            startNs = System.nanoTime();
            long passedNs = 0;
            while (passedNs < time.toNanos() && changes.await(
                    Duration.ofNanos(Math.min(STEP_NS, time.toNanos() - passedNs)))) {
                passedNs = System.nanoTime() - startNs;
                progress.show("top", passedNs, time.toNanos());
            }
        }
        double seconds = (System.nanoTime() - startNs) / 1e9;
        try (ListingStream listing = new ListingStream(
                kvsh.format(), kvsh.out(), "key", "changes", "per_second")) {
            if (listing.simple()) {
                kvsh.out().println(String.format(Locale.ROOT, "%d changes in %.1f s",
                        counts.total(), seconds));
            }
            for (Count count : counts.top(limit)) {
                double rate = Math.round(count.changes() * 10 / seconds) / 10.0;
                listing.add(String.format("%8d %8s/s  %s", count.changes(), rate,
                        KeyText.of(count.name())), count.name(), count.changes(), rate);
            }
        }
        return 0;
    }

    /// Returns what a change counts for: the key, or the folder that the user has asked for.
    private ByteString name(ByteString key, ByteString prefix) {
        Separator levels = new Separator(TypedBytes.of(separator));
        ByteString name = prefix;
        for (int i = 0; i < depth; i++) {
            name = levels.level(key, name.size());
        }
        return depth == 0 ? key : name;
    }
}
