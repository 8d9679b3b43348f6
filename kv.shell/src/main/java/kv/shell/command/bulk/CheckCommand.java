package kv.shell.command.bulk;

import com.google.protobuf.ByteString;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.client.keys.KeyPrefix;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.render.GoText;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Interrupt;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `check perf | datascale`, which measures the performance of a cluster.
@Command(name = "check", description = "Measures the performance of a cluster.",
        synopsisSubcommandLabel = "COMMAND")
public final class CheckCommand {

    private static final int SECONDS = 60;
    private static final double ENOUGH = 0.9;
    private static final double MAX_SLOWEST_S = 0.5;
    private static final double MAX_DEVIATION_S = 0.1;
    private static final String MEMORY = "process_resident_memory_bytes";
    private static final double MEGABYTE = 1024.0 * 1024;

    private final Invocation kvsh;

    /// @param kvsh the shared flags, connection and streams
    public CheckCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    /// The size of a load.
    ///
    /// @param clients number of concurrent clients
    /// @param perSecond total requests per second in `check perf`
    /// @param pairs total number of keys in `check datascale`
    private record Load(int clients, int perSecond, int pairs) {

        private static final Map<String, Load> SMALL_TO_LARGE = Map.of(
                "s", new Load(50, 150, 10_000), "small", new Load(50, 150, 10_000),
                "m", new Load(200, 1_000, 100_000), "medium", new Load(200, 1_000, 100_000),
                "l", new Load(500, 8_000, 1_000_000), "large", new Load(500, 8_000, 1_000_000),
                "xl", new Load(1_000, 15_000, 3_000_000),
                "xLarge", new Load(1_000, 15_000, 3_000_000));

        static Load named(String name) {
            Load load = SMALL_TO_LARGE.get(name);
            if (load == null) {
                throw new CommandFailure(ExitCode.BAD_FEATURE, "unknown load option " + name);
            }
            return load;
        }
    }

    /// The flags that both checks share.
    static final class LoadOptions {

        @Option(names = "--load", paramLabel = "SIZE", defaultValue = "s",
                description = "s, m, l or xl (default: ${DEFAULT-VALUE})")
        private String load = "s";

        @Option(names = "--auto-compact", description = "compact the history afterwards")
        private boolean compact;

        @Option(names = "--auto-defrag", description = "defragment each endpoint afterwards")
        private boolean defragment;
    }

    @Command(name = "perf", description = "Puts keys at a fixed rate for 60 s, then deletes them.")
    int perf(@Mixin LoadOptions options,
            @Option(names = "--prefix", paramLabel = "PREFIX",
                    defaultValue = "/etcdctl-check-perf/",
                    description = "prefix of the keys (default: ${DEFAULT-VALUE})") String prefix) {
        Load load = Load.named(options.load);
        Connection connection = kvsh.connection();
        refuseExisting(connection, prefix);
        PutLoad.Result result;
        try (Interrupt interrupt = new Interrupt(connection, () -> { });
                Progress progress = kvsh.progress()) {
            long durationNs = TimeUnit.SECONDS.toNanos(SECONDS);
            long startNs = System.nanoTime();
            result = new PutLoad(connection, RandomGenerator.getDefault(), load.clients()).run(
                    new PutLoad.Pairs(prefix, 256, 1024), load.perSecond(),
                    () -> {
                        long passedNs = System.nanoTime() - startNs;
                        progress.show("check", passedNs, durationNs);
                        return !interrupt.pressed() && passedNs < durationNs;
                    });
        }
        cleanUp(connection, prefix, options);
        boolean passed = passed(result) & judge(result.perSecond() / load.perSecond() > ENOUGH,
                "PASS: Throughput is %d writes/s", "FAIL: Throughput too low: %d writes/s",
                (int) result.perSecond() + 1)
                & judge(result.slowest() <= MAX_SLOWEST_S, "PASS: Slowest request took %fs",
                        "Slowest request took too long: %fs", result.slowest())
                & judge(result.deviation() <= MAX_DEVIATION_S, "PASS: Stddev is %fs",
                        "Stddev too high: %fs", result.deviation());
        return judge(passed, "PASS", "FAIL", "") ? 0 : ExitCode.ERROR.number();
    }

    private boolean judge(boolean right, String pass, String fail, Object value) {
        kvsh.out().println(String.format(Locale.ROOT, right ? pass : fail, value));
        return right;
    }

    private boolean passed(PutLoad.Result result) {
        if (!result.failures().isEmpty()) {
            kvsh.out().println("FAIL: too many errors");
            result.failures().forEach((error, count) ->
                    kvsh.out().println("FAIL: ERROR(" + error + ") -> " + count));
        }
        return result.failures().isEmpty();
    }

    @Command(name = "datascale", description = "Puts many keys, and deletes them. Prints how much"
            + " more memory the first endpoint needs for them.")
    int datascale(@Mixin LoadOptions options,
            @Option(names = "--prefix", paramLabel = "PREFIX",
                    defaultValue = "/etcdctl-check-datascale/",
                    description = "prefix of the keys (default: ${DEFAULT-VALUE})") String prefix) {
        Load load = Load.named(options.load);
        Connection connection = kvsh.connection();
        refuseExisting(connection, prefix);
        double before = memory(connection);
        kvsh.out().println("Start data scale check for work load [" + load.pairs()
                + " key-value pairs, 1024 bytes per key-value, " + load.clients()
                + " concurrent clients].");
        kvsh.out().flush();
        PutLoad.Result result;
        try (Interrupt interrupt = new Interrupt(connection, () -> { });
                Progress progress = kvsh.progress()) {
            AtomicInteger left = new AtomicInteger(load.pairs());
            result = new PutLoad(connection, RandomGenerator.getDefault(), load.clients()).run(
                    new PutLoad.Pairs(prefix, 512, 512), 0,
                    () -> {
                        progress.show("check", load.pairs() - left.get(), load.pairs());
                        return !interrupt.pressed() && left.getAndDecrement() > 0;
                    });
        }
        double used = memory(connection) - before;
        cleanUp(connection, prefix, options);
        return passed(result) && judge(true, "PASS: Approximate system memory used : %.2f MB.", "",
                used / MEGABYTE) ? 0 : ExitCode.ERROR.number();
    }

    private static double memory(Connection connection) {
        return connection.page("/metrics").lines().filter(line -> line.startsWith(MEMORY + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(MEMORY.length()).strip()))
                .findFirst().orElseThrow(() -> new CommandFailure(
                        ExitCode.ERROR, "the endpoint's metrics have no " + MEMORY));
    }

    private static void refuseExisting(Connection connection, String prefix) {
        ByteString first = TypedBytes.of(prefix);
        RangeResponse found = connection.call(KvService.class, (service, call, reply) ->
                service.range(call, RangeRequest.newBuilder().setKey(first)
                        .setRangeEnd(KeyPrefix.end(first)).setLimit(1).build(), reply));
        if (found.getKvsCount() > 0) {
            throw new CommandFailure(ExitCode.INVALID_INPUT, "prefix " + GoText.quoted(prefix)
                    + " has keys. Delete with 'kvsh del --prefix " + prefix + "' first");
        }
    }

    private void cleanUp(Connection connection, String prefix, LoadOptions options) {
        ByteString first = TypedBytes.of(prefix);
        AwaitedReply<DeleteRangeResponse> deleted = new AwaitedReply<>();
        connection.service(KvService.class).deleteRange(connection.openLong(), DeleteRangeRequest
                .newBuilder().setKey(first).setRangeEnd(KeyPrefix.end(first)).build(), deleted);
        long revision = deleted.await().getHeader().getRevision();
        if (options.compact) {
            kvsh.out().println("Compacting with revision " + revision);
            connection.read(false, cluster -> cluster.ask(KvService.class, KvService::compact,
                    CompactionRequest.newBuilder().setRevision(revision).setPhysical(true)
                            .build()));
            kvsh.out().println("Compacted with revision " + revision);
        }
        if (options.defragment) {
            connection.endpoints().forEach(endpoint -> defragment(connection, endpoint));
        }
    }

    private void defragment(Connection connection, String endpoint) {
        kvsh.out().println("Defragmenting " + GoText.quoted(endpoint));
        connection.<MaintenanceService, DefragmentResponse>longCallAt(endpoint,
                MaintenanceService.class, (service, call, reply) -> service.defragment(
                        call, DefragmentRequest.getDefaultInstance(), reply));
        kvsh.out().println("Defragmented " + GoText.quoted(endpoint));
    }
}
