package kv.shell.command;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import kv.api.text.SizeText;
import kv.client.limit.ClientLimit;
import kv.client.limit.ClusterLimits;
import kv.client.local.MemberCalls;
import kv.shell.command.access.Invocation;
import kv.shell.render.Listing;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands `limit set`, `limit list` and `limit lift`.
@Command(name = "limit", synopsisSubcommandLabel = "COMMAND", description = {
    "Limits what a user or an address may ask of each member.",
    "It needs the role root, but no quorum."})
final class LimitCommand {

    private static final String KIND = "user|address";
    private static final List<String> COLUMNS = List.of(
            "kind", "name", "requests_per_second", "bytes_per_second", "refused", "members");

    private final Kvsh kvsh;

    LimitCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Command(name = "set", description = {
        "Sets a limit at all members, in place of an earlier one.",
        "Calls above it fail with ResourceExhausted. Lease renewals and health checks never do."},
            footer = "Example: limit set user reports --requests 100 --bytes 4MiB")
    int set(@Parameters(paramLabel = KIND) String kind,
            @Parameters(paramLabel = "NAME", description = "a user, or an IP address") String name,
            @Option(names = "--requests", paramLabel = "N",
                    description = "requests a second; 0 refuses all") Long requests,
            @Option(names = "--bytes", paramLabel = "SIZE",
                    description = "size of requests and responses a second, such as 4MiB")
            String bytes) {
        if (requests == null ? bytes == null : requests < 0) {
            throw Invocation.badArguments("limit set needs --requests of at least 0, or --bytes");
        }
        ClientLimit limit = new ClientLimit(subject(kind, name),
                requests == null ? OptionalLong.empty() : OptionalLong.of(requests),
                bytes == null ? OptionalLong.empty() : OptionalLong.of(size(bytes)));
        int exitCode =
                change("Limited " + limit.subject(), calls -> ClusterLimits.set(calls, limit));
        kvsh.connection()
                .atMembers(calls -> ClusterLimits.unknownUserWarning(calls, limit.subject()))
                .ifPresent(warning -> kvsh.err().println("warning: " + warning));
        return exitCode;
    }

    private static long size(String text) {
        return SizeText.parse(text).orElseThrow(() -> Invocation.badArguments(
                "\"" + text + "\" is not a size, such as 512KiB or 4MiB"));
    }

    private static ClientLimit.Subject subject(String kind, String name) {
        return Stream.of(ClientLimit.Kind.values()).filter(known -> known.toString().equals(kind))
                .findFirst().map(known -> new ClientLimit.Subject(known, name))
                .orElseThrow(() -> Invocation.badArguments(
                        "a limit is for a \"user\" or an \"address\", not for \"" + kind + "\""));
    }

    @Command(name = "lift", description = "Lifts a limit at all members.",
            footer = "Example: limit lift address 10.0.0.7")
    int lift(@Parameters(arity = "0..1", paramLabel = KIND) String kind,
            @Parameters(arity = "0..1", paramLabel = "NAME") String name,
            @Option(names = "--all", description = "lift all limits") boolean all) {
        if (all ? kind != null : name == null) {
            throw Invocation.badArguments("limit lift needs user NAME, address NAME or --all");
        }
        if (all) {
            return change("No limits", ClusterLimits::liftAll);
        }
        ClientLimit.Subject subject = subject(kind, name);
        return change("No limit for " + subject, calls -> ClusterLimits.lift(calls, subject));
    }

    private int change(String result, Function<MemberCalls, ClusterLimits> change) {
        ClusterLimits limits = kvsh.connection().atMembers(change);
        if (!kvsh.formatName().equals("simple")) {
            print(limits);
        } else if (!limits.members().isEmpty()) {
            kvsh.out().println(result + " at " + String.join(", ", limits.members()) + ".");
        }
        return exitCodeOrFail(limits,
                "the change may be missing at these members; repeat it later");
    }

    @Command(name = "list", description = "Lists the limits, and the calls that they have refused.")
    int list() {
        ClusterLimits limits = kvsh.connection().atMembers(ClusterLimits::read);
        if (!limits.entries().isEmpty() || !kvsh.formatName().equals("simple")) {
            print(limits);
        } else if (!limits.members().isEmpty()) {
            kvsh.out().println("No limits at " + String.join(", ", limits.members()) + ".");
        }
        return exitCodeOrFail(limits, "the limits of these members are unknown");
    }

    private void print(ClusterLimits limits) {
        kvsh.format().list(new Listing(COLUMNS, limits.entries().stream().map(entry -> {
            ClientLimit limit = entry.limit();
            return List.<Object>of(limit.subject().kind().toString(), limit.subject().name(),
                    cell(limit.requestsPerSecond()), cell(limit.bytesPerSecond()),
                    entry.refusedCount(), String.join(",", entry.members()));
        }).toList()));
    }

    private static Object cell(OptionalLong rate) {
        return rate.isPresent() ? (Object) rate.getAsLong() : "any";
    }

    private int exitCodeOrFail(ClusterLimits limits, String consequence) {
        limits.missingAnswers().forEach(kvsh.err()::println);
        if (!limits.missingAnswers().isEmpty()) {
            throw new CommandFailure(ExitCode.ERROR, consequence);
        }
        return 0;
    }
}
