package kv.daemon.init;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import kv.api.spi.client.ClientProvider;
import kv.daemon.backup.CommandErrors;
import kv.daemon.init.IssuedCertificates.Step;
import kv.member.config.PluginConfig;
import kv.server.plugin.PluginCatalog;
import kv.transport.tls.file.BadTlsFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/// The command line of `kvd init`.
@Command(name = "init", description = "Writes certificates and configuration files for a cluster"
        + " with TLS, and prints how to install them.",
        footer = "Example: kvd init m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3")
public final class InitCommand implements Callable<Integer> {

    private static final String MEMBER = "NAME=HOST[,HOST]";
    private static final int MAX_DAYS = 3_650;

    private final PrintStream out;
    private final Instant now;

    @Spec
    private CommandSpec spec;

    @Option(names = "--dir", paramLabel = "DIR", scope = ScopeType.INHERIT,
            description = "the folder with all files (default: kvd-cluster)")
    private Path root = ClusterFolder.DEFAULT_ROOT;

    @Option(names = "--days", paramLabel = "N", scope = ScopeType.INHERIT,
            description = "validity of the certificates of members and users (default: as"
                    + " before, at first 365)")
    private Integer days;

    @Option(names = "--dry-run", scope = ScopeType.INHERIT,
            description = "print the steps, but leave the folder unchanged")
    private boolean dryRun;

    @Mixin
    private final NewClusterOptions newCluster = new NewClusterOptions();

    @Parameters(paramLabel = MEMBER, description = "a member with its IP address or host name, and"
            + " further ones that its certificates must have")
    private List<String> members = List.of();

    private InitCommand(PrintStream out, Instant now) {
        this.out = out;
        this.now = now;
    }

    /// Creates the command, which can be run or described.
    public static CommandLine create(PrintStream out, PrintStream err) {
        return create(out, err, Instant.now());
    }

    /// @param now the time from which new certificates count their days
    static CommandLine create(PrintStream out, PrintStream err, Instant now) {
        var line = new CommandLine(new InitCommand(out, now));
        line.setCaseInsensitiveEnumValuesAllowed(true).getCommandSpec().addOption(
                OptionSpec.builder("-h", "--help").usageHelp(true).scopeType(ScopeType.INHERIT)
                        .description("show this help").build());
        CommandErrors.explainOn(err, line);
        var usual = line.getExecutionExceptionHandler();
        return line.setExecutionExceptionHandler((failure, at, parsed) -> {
            if (!(failure instanceof InitRefusal || failure instanceof BadTlsFile)) {
                return usual.handleExecutionException(failure, at, parsed);
            }
            err.println("Error: " + failure.getMessage());
            return 1;
        });
    }

    private ClusterFolder folder() {
        if (days != null && (days < 1 || days > MAX_DAYS)) {
            throw new InitRefusal("--days must lie between 1 and " + MAX_DAYS);
        }
        ParseResult line = spec.commandLine().getParseResult();
        return new ClusterFolder(root, new ClusterFolder.Invocation(
                line.hasSubcommand() ? line.subcommand().commandSpec().name() : "",
                "init " + String.join(" ", line.originalArgs()), Optional.ofNullable(days), dryRun),
                now, out);
    }

    private static ClientProvider clients() {
        return PluginCatalog.inspect(PluginConfig.ofVariables(System.getenv())).client();
    }

    private ShellCommands shell() throws IOException {
        return new ShellCommands(root, folder().read(), now);
    }

    /// Changes an existing cluster. The flags for a new one must not contradict it.
    private void change(ClusterFolder.Change change) throws IOException, GeneralSecurityException {
        folder().change(changes -> {
            newCluster.requireSame(changes.cluster(), spec.commandLine().getParseResult());
            return change.apply(changes);
        });
    }

    @Override
    public Integer call() throws IOException, GeneralSecurityException {
        if (members.isEmpty()) {
            throw new InitRefusal("name the members, as in: kvd init m1=10.0.0.1 m2=10.0.0.2"
                    + " m3=10.0.0.3. kvd init --help tells more");
        }
        ClusterDescription cluster = newCluster.describe(
                Objects.requireNonNullElse(days, ClusterDescription.DEFAULT_DAYS));
        members.forEach(member -> cluster.add(MemberEntry.parse(member)));
        folder().create(cluster);
        return 0;
    }

    @Command(name = "member", description = "Adds a member that joins, or changes its hosts.")
    void member(@Parameters(paramLabel = MEMBER) String text,
            @Option(names = "--replaces", paramLabel = "NAME", description = "the member to remove"
                    + " first; after a lost disk, the member's own name") Optional<String> replaced,
            @Option(names = "--replica", description = "the member has all data, but does not"
                    + " vote") boolean replica)
            throws IOException, GeneralSecurityException {
        change(changes -> changes.member(MemberEntry.parse(text).asReplica(replica), replaced));
    }

    @Command(name = "remove", description = "Removes a member, and revokes its certificates.")
    void remove(@Parameters(paramLabel = "NAME") String name)
            throws IOException, GeneralSecurityException {
        change(changes -> changes.removeMember(name));
    }

    @Command(name = "user", description = "Writes a folder with the certificate of a user.")
    void user(@Parameters(paramLabel = "NAME") String name)
            throws IOException, GeneralSecurityException {
        change(changes -> changes.addUser(name));
    }

    @Command(name = "revoke", description = "Shuts out every certificate of a user or member. A"
            + " member and root get new keys.")
    void revoke(@Parameters(paramLabel = "NAME") String name)
            throws IOException, GeneralSecurityException {
        change(changes -> changes.revoke(name));
    }

    @Command(name = "renew", description = "Renews the certificates of members and users, or all.")
    void renew(@Parameters(paramLabel = "NAME", arity = "0..*") List<String> names)
            throws IOException, GeneralSecurityException {
        change(changes -> changes.renew(Objects.requireNonNullElse(names, List.of())));
    }

    @Command(name = "set", description = "Changes settings that all members share, and writes"
            + " missing files again.")
    void set(@Parameters(paramLabel = "FLAG=VALUE", arity = "0..*", description = "a flag of the"
            + " server without its dashes; an empty value removes it") Map<String, String> settings)
            throws IOException, GeneralSecurityException {
        change(changes -> changes.set(Objects.requireNonNullElse(settings, Map.of())));
    }

    @Command(name = "authority", description = "Replaces the authorities, in three steps.")
    void authority(@Parameters(paramLabel = "STEP", arity = "0..1", description = "trust, issue or"
            + " drop; without one, the next step is shown") Step step)
            throws IOException, GeneralSecurityException {
        if (step == null) {
            ShellCommands shell = shell();
            Step next = Optional.ofNullable(shell.cluster().issued())
                    .map(IssuedCertificates::nextStep).orElse(Step.TRUST);
            out.println("First check that the earlier steps are done: " + shell.init("check"));
            if (next == Step.TRUST) {
                out.println("If the check passes, no CA rotation is in progress. Continue only to"
                        + " begin a new rotation.");
            }
            out.print(new CertificateSteps(shell, new Procedure(shell)).next(next));
        } else {
            change(changes -> changes.replaceAuthorities(step));
        }
    }

    @Command(name = "restore", description = "Prints the commands that restore all members to the"
            + " same moment, with a new token.")
    void restore(@Mixin RestoreSourceOptions source) throws IOException {
        ShellCommands shell = shell();
        var procedure = new Procedure(shell);
        out.print(new RecoverySteps(shell, procedure).restoring(source) + procedure.text(Set.of()));
    }

    @Command(name = "check", description = "Compares the running cluster with the folder, and"
            + " prints the missing steps. Exits with 1 if they differ.")
    int check(@Option(names = "--wait-seconds", paramLabel = "N", defaultValue = "15",
            description = "how long to wait for a match (default: 15)") int waitSeconds)
            throws IOException {
        var check = new ClusterCheck(shell(), clients(), out);
        return check.run(Duration.ofSeconds(waitSeconds)) ? 0 : 1;
    }

    @Command(name = "recover", description = "After a lost quorum, makes one surviving voter or"
            + " replica the only member, and revokes the certificates of the other members.")
    void recover(@Parameters(paramLabel = "NAME", description = "the survivor") String name)
            throws IOException, GeneralSecurityException {
        change(changes -> changes.recover(name));
    }

    @Command(name = "undo", description = "Takes back the last change of the folder, unless the"
            + " cluster already uses its revocations or its member list.")
    void undo(@Parameters(paramLabel = "COMMAND", arity = "0..1", description = "undo only if this"
            + " command, such as revoke, has made the last change") Optional<String> name,
            @Option(names = UndoCheck.IGNORE_FLAG, description = "assume that members which do not"
                    + " answer have never run with the changed files") boolean ignoreUnreachable)
            throws IOException, GeneralSecurityException {
        folder().undo(name, clients(), ignoreUnreachable);
    }

    @Command(name = "list", description = "Shows when the certificates expire.")
    void list() throws IOException {
        folder().list();
    }
}
