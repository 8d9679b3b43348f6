package kv.shell.render;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.text.SizeText;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Verdict;
import kv.client.metrics.Scrape;

/// Prints the state of a cluster for people: a line for each member, then the most severe problem.
public final class StatusText {

    private static final List<String> COLUMNS =
            List.of("member", "role", "version", "size", "lag", "address", "release", "snapshot");

    private StatusText() {
    }

    /// Prints a table with one line for each member, in the order of their names.
    ///
    /// @param metrics those of the members that have returned them, by their ids
    public static void print(ClusterView view, Map<Long, Scrape> metrics, PrintStream out) {
        new Listing(COLUMNS, view.members().stream()
                .sorted(Comparator.comparing(MemberView::shownName))
                .map(member -> row(member, view, metrics)).toList()).lines().forEach(out::println);
    }

    /// Prints the most severe problem and what to do about it.
    ///
    /// @param program what users must type before a command, such as `kvsh` and a space
    public static void print(Verdict verdict, String program, PrintStream out) {
        out.println(verdict.sentence());
        if (!verdict.advice().isEmpty()) {
            out.println(verdict.advice());
        }
        verdict.commands().forEach(command -> out.println("  " + program + command));
    }

    private static List<Object> row(
            MemberView member, ClusterView view, Map<Long, Scrape> metrics) {
        return List.of(member.shownName(), view.role(member),
                member.status().map(StatusResponse::getVersion).orElse(""),
                member.status().map(StatusText::size).orElse(""),
                view.lag(member).isPresent()
                        ? Long.toString(view.lag(member).getAsLong()) : "",
                String.join(",", member.clientUrls()),
                Optional.ofNullable(metrics.get(member.id())).flatMap(Scrape::release)
                        .map(release -> "kvd " + release).orElse(""),
                Optional.ofNullable(metrics.get(member.id())).flatMap(Scrape::snapshotBytes)
                        .map(SizeText::brief).orElse(""));
    }

    private static String size(StatusResponse status) {
        return SizeText.brief(status.getDbSize()) + (status.getDbSizeQuota() == 0 ? ""
                : " of " + SizeText.brief(status.getDbSizeQuota()));
    }
}
