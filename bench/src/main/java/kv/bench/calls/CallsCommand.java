package kv.bench.calls;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kv.bench.contest.Contest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command `bench calls`.
@Command(
        name = "calls",
        description = "Measures every kind of call at kvd and a peer, and prints the worst ratios"
                + " first.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        defaultValueProvider = Contest.OnceOnDisk.class)
public final class CallsCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Option(names = "--peer-v2", description = "etcd 3.5, the peer for the group v2.")
    private String v2Peer;

    @Option(names = "--only", split = ",", defaultValue = "*",
            description = "Groups or rows, such as json, grpc/get-4KB or '*/stored'.")
    private List<String> patterns;

    @Option(names = "--list", description = "Prints the names of the rows, and measures nothing.")
    private boolean list;

    @Option(names = "--seed", description = "Decides the sizes and contents of values, and the"
            + " keys that are asked for.", defaultValue = "1")
    private long seed;

    @Option(names = "--warmup", description = "Seconds of each load before it is measured.",
            defaultValue = "1.5")
    private double warmupS;

    @Option(names = "--seconds", description = "Seconds for which each load is measured.",
            defaultValue = "0.7")
    private double seconds;

    @Option(names = "--clients", description = "Clients that make a cheap call at once.",
            defaultValue = "8")
    private int clients;

    @Option(names = "--keys", description = "Keys for the groups kvsh and snapshot.",
            defaultValue = "200000")
    private int keys;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (clients < 1 || clients > 1000 || keys < 1 || seconds <= 0 || warmupS < 0) {
            throw new ParameterException(spec.commandLine(), "--clients must be from 1 to 1000,"
                    + " --keys and --seconds positive, and --warmup at least 0");
        }
        var inputs = new Inputs(seed);
        var servers = new ServerTrials(
                inputs, new LoadMeter(clients, duration(warmupS), duration(seconds), seed));
        var selection = new Selection(patterns);
        List<String> names = names(servers);
        if (!selection.unused(names).isEmpty()) {
            throw new ParameterException(spec.commandLine(), "no row matches "
                    + String.join(", ", selection.unused(names)) + ": --list shows all rows");
        }
        PrintWriter out = spec.commandLine().getOut();
        if (list) {
            names.stream().filter(selection::has).sorted().forEach(out::println);
            return 0;
        }
        return contest.run(out, spec.commandLine().getErr(), trials(servers, selection));
    }

    static List<String> names(ServerTrials servers) {
        return Stream.concat(Stream.of(servers.memberLoads(), servers.proxyLoads(),
                new V2Loads(servers.inputs()).all()).flatMap(List::stream).map(Load::name),
                CommandTrial.names().stream()).toList();
    }

    private List<Contest.Trial> trials(ServerTrials servers, Selection selection) {
        String backend = contest.hasPeer() ? contest.peer() : contest.kvd();
        List<Load> member = selection.of(servers.memberLoads());
        List<Load> v2 = selection.of(new V2Loads(servers.inputs()).all());
        List<Load> proxies = selection.of(servers.proxyLoads());
        List<Contest.Trial> trials = new ArrayList<>();
        if (!member.isEmpty()) {
            trials.add(turn -> servers.measureMember(member, turn));
        }
        if (!v2.isEmpty()) {
            trials.add(turn -> measureV2(servers, v2, turn));
        }
        if (!proxies.isEmpty()) {
            trials.add(turn -> servers.measureProxies(proxies, backend, turn));
        }
        if (CommandTrial.names().stream().anyMatch(selection::has)) {
            trials.add(turn -> CommandTrial.run(servers.inputs(), keys, selection, backend, turn));
        }
        return trials;
    }

    private void measureV2(ServerTrials servers, List<Load> loads, Contest.Turn turn)
            throws IOException, InterruptedException {
        if (contest.isTurnOfKvd(turn) || !contest.isPeer(turn)) {
            servers.measureV2(loads, turn.binary(), turn);
        } else if (v2Peer != null) {
            servers.measureV2(loads, v2Peer, turn);
        } else {
            turn.progress().accept("  v2 has no ratios: name an etcd 3.5 with --peer-v2");
        }
    }

    private static Duration duration(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }
}
