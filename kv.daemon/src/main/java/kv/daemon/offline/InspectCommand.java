package kv.daemon.offline;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.Metadata;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import kv.member.offline.StoppedMemberState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `kvd inspect`, which prints a [MemberReport]. What is unknown is left out.
@Command(name = "inspect", description = "Shows the ids, members, versions and log positions of a"
        + " stopped member of kvd or etcd. The exit code is 1 if a part cannot be read.")
final class InspectCommand implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream out;

    @Parameters(paramLabel = "DIR", description = "data directory, not in use by a server")
    private Path path;

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "directory of the log"
            + " (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Option(names = {"-w", "--write-out"}, paramLabel = "FORMAT",
            description = "simple or json (default: simple)")
    private OutputFormat form = OutputFormat.SIMPLE;

    @Mixin
    private final EngineOptions engine = new EngineOptions();

    enum OutputFormat { SIMPLE, JSON }

    InspectCommand(Providers providers, PrintStream out) {
        this.providers = providers;
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        try (StoppedDirectory member = StoppedDirectory.open(path, walDirectory)) {
            MemberReport report = MemberReport.of(member, engine, providers);
            out.println(form == OutputFormat.JSON
                    ? json(report) : String.join("\n", lines(report)));
            return report.problems().isEmpty() ? 0 : 1;
        }
    }

    /// The scalar values of the report, keyed by their JSON names.
    private static Map<String, Object> values(MemberReport report) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("program", report.ofEtcd() ? "etcd" : "kvd");
        report.engine().ifPresent(name -> values.put("storageEngine", name));
        Optional<Metadata> ids = StoppedMemberState.ids(report.log());
        ids.ifPresent(known -> {
            values.put("clusterId", Long.toHexString(known.getClusterID()));
            values.put("memberId", Long.toHexString(known.getNodeID()));
        });
        report.data().ifPresent(data -> {
            values.put("clusterVersion", data.members().version());
            values.put("storageVersion", data.storageVersion());
            data.storedIndex().ifPresent(index -> values.put("appliedIndex", index));
        });
        if (ids.isPresent() || report.log().lastPosition().index() > 0) {
            values.put("commitIndex", report.commitIndex());
            values.put("lastIndex", report.log().lastPosition().index());
            values.put("lastTerm", report.log().lastPosition().term());
            values.put("currentTerm", report.log().state().term());
        }
        values.values().removeIf(""::equals);
        return values;
    }

    private static String json(MemberReport report) {
        Map<String, Object> all = values(report);
        all.put("members", report.members().stream().map(member -> new TreeMap<>(Map.of(
                "id", Long.toHexString(member.id()), "name", member.name(),
                "isLearner", member.learner(), "peerURLs", member.peerUrls(),
                "clientURLs", member.clientUrls()))).toList());
        all.put("problems", report.problems());
        return new Gson().toJson(all);
    }

    private static List<String> lines(MemberReport report) {
        List<String> lines = new ArrayList<>();
        values(report).forEach((name, value) -> lines.add(
                line(name.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT), value)));
        report.members().forEach(member -> lines.add(line(member.learner() ? "learner" : "voter",
                String.join("  ", Long.toHexString(member.id()), member.name(),
                        String.join(",", member.peerUrls())))));
        report.problems().forEach(problem -> lines.add(line("problem", problem)));
        return lines;
    }

    private static String line(String name, Object value) {
        return String.format(Locale.ROOT, "%-17s%s", name, value);
    }
}
