package kv.shell.command;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import kv.api.KvException;
import kv.client.advice.Advice;
import kv.client.advice.Advisor;
import kv.client.advice.CertificateExpiry;
import kv.client.advice.ClusterHealth;
import kv.client.advice.Evidence;
import kv.client.advice.MemberFindings;
import kv.client.advice.QuotaRules;
import kv.client.cluster.ClusterView;
import kv.client.cluster.Verdict;
import kv.client.cluster.Verdict.Level;
import kv.client.events.LostMembers;
import kv.client.local.MemberCalls;
import kv.client.members.MemberMetrics;
import kv.client.safety.BackupStatus;
import kv.shell.render.StatusText;
import kv.shell.report.ListingStream;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;

/// The commands `status` and `advice`, which judge a cluster by the same rules as the console.
final class HealthCommands {

    private static final Duration LIMIT = Duration.ofSeconds(2);

    private HealthCommands() {
    }

    /// The command `status`, which prints the state of the cluster for people, or with `-w` the
    /// same as `endpoint status`.
    @Command(name = "status", description = "Prints the members of the cluster, and what is wrong"
            + " and what to do. With -w, the same as endpoint status.")
    record Status(Kvsh kvsh) implements Callable<Integer> {

        @Override
        public Integer call() {
            if (!kvsh.formatName().equals("simple")) {
                return new EndpointCommand(kvsh).status(kvsh.endpoints());
            }
            Evidence evidence = gather(kvsh);
            ClusterView view = evidence.view();
            ClusterHealth health = ClusterHealth.of(evidence);
            StatusText.print(view, evidence.metrics(), kvsh.out());
            kvsh.out().println();
            List<Verdict> load = LoadStatus.of(kvsh.connection(), kvsh.place(), view);
            if (!isHealthy(health.verdict()) || load.stream().allMatch(Status::isHealthy)) {
                print(health.verdict());
            }
            ask(kvsh, calls -> LostMembers.read(calls, view, InstantSource.system()))
                    .orElse(LostMembers.UNKNOWN).sentences(view, InstantSource.system().instant())
                    .forEach(kvsh.out()::println);
            health.further().forEach(this::print);
            load.forEach(this::print);
            evidence.findings().safety().agreements().forEach(this::print);
            evidence.findings().safety().backup().map(BackupStatus::verdict)
                    .filter(Status::isHealthy).ifPresent(this::print);
            health.warnings().forEach(warning -> kvsh.out().println(text(kvsh, warning)));
            if (view.leaderId() != 0 && !QuotaRules.canJudge(evidence)) {
                QuotaCommand.enforcementWarnings(kvsh.connection())
                        .forEach(sentence -> kvsh.out().println("warning: " + sentence));
            }
            health.unchecked().ifPresent(kvsh.out()::println);
            return exitCode(health);
        }

        private static boolean isHealthy(Verdict verdict) {
            return verdict.level() == Level.HEALTHY;
        }

        private void print(Verdict verdict) {
            StatusText.print(verdict, kvsh.streams().program(), kvsh.out());
        }
    }

    /// The command `advice`, which prints what the console's page Advice shows.
    @Command(name = "advice", description = "Prints what should be changed, the most urgent first.")
    record Advise(Kvsh kvsh) implements Callable<Integer> {

        @Override
        public Integer call() {
            Evidence evidence = kvsh.connection().read(true, gather(kvsh)::withAuthStatus);
            List<Advice> findings = Advisor.advise(evidence);
            try (var listing = new ListingStream(
                    kvsh.format(), kvsh.out(), "level", "sentence", "remedy", "commands")) {
                findings.forEach(one -> listing.add(text(kvsh, one) + "\n", levelName(one),
                        one.sentence(), one.remedy(), String.join("; ", one.commands())));
                if (listing.simple() && findings.isEmpty()) {
                    kvsh.out().println("Nothing to change.");
                }
            }
            if (!evidence.membersWithoutMetrics().isEmpty()) {
                kvsh.err().println("Unchecked: the metrics of "
                        + String.join(", ", evidence.membersWithoutMetrics()) + ".");
            }
            return exitCode(ClusterHealth.of(evidence));
        }
    }

    private static int exitCode(ClusterHealth health) {
        return health.verdict().level().compareTo(Level.DEGRADED) < 0 ? 0 : ExitCode.ERROR.number();
    }

    private static String text(Kvsh kvsh, Advice advice) {
        return levelName(advice) + ": " + advice.sentence() + "\n" + advice.remedy()
                + advice.commands().stream().map(("\n  " + kvsh.streams().program())::concat)
                        .collect(Collectors.joining());
    }

    private static String levelName(Advice advice) {
        return advice.level().name().toLowerCase(Locale.ROOT);
    }

    private static Evidence gather(Kvsh kvsh) {
        ClusterView view = kvsh.cluster(LIMIT);
        Duration limit = kvsh.connection().timeout().orElse(LIMIT);
        return new Evidence(view,
                ask(kvsh, calls -> new MemberMetrics(calls.session(), limit).read(view))
                        .orElse(Map.of()),
                Optional.empty(), InstantSource.system().instant(),
                ask(kvsh, calls -> MemberFindings.read(calls, view)).orElse(MemberFindings.UNKNOWN),
                kvsh.certificate().flatMap(CertificateExpiry::read));
    }

    private static <T> Optional<T> ask(Kvsh kvsh, Function<MemberCalls, T> question) {
        try {
            return Optional.of(kvsh.connection().atMembers(question));
        } catch (KvException | CommandFailure _) {
            return Optional.empty();
        }
    }
}
