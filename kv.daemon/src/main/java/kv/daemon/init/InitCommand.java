package kv.daemon.init;

import static kv.daemon.init.ClusterTemplates.quoteForShell;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.daemon.backup.CommandErrors;
import kv.transport.tls.file.BadTlsFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/// The command line of `kvd init`, and what it prints.
@Command(name = "init", description = "Writes certificates and configuration files for a cluster"
        + " with TLS, and prints how to install them.",
        footer = "Example: kvd init m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3")
public final class InitCommand implements Callable<Integer> {

    private static final String MEMBER = "NAME=HOST[,HOST]";
    private static final int MAX_DAYS = 3_650;

    private final PrintStream out;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    @Option(names = "--dir", paramLabel = "DIR", scope = ScopeType.INHERIT,
            description = "the folder with all files (default: kvd-cluster)")
    private Path root = Path.of("kvd-cluster");

    @Option(names = "--days", paramLabel = "N", scope = ScopeType.INHERIT,
            description = "validity of the certificates of members and users (default: 365)")
    private int days = 365;

    @Option(names = "--client-port", paramLabel = "PORT", description = "default: 2379")
    private int clientPort = 2379;

    @Option(names = "--peer-port", paramLabel = "PORT", description = "default: 2380")
    private int peerPort = 2380;

    @Option(names = "--console-port", paramLabel = "PORT", description = "default: 2390")
    private int consolePort = 2390;

    @Option(names = "--config-dir", paramLabel = "DIR",
            description = "a member's folder is installed as DIR/NAME (default: /etc/kvd)")
    private Path configDir = Path.of("/etc/kvd");

    @Option(names = "--data-dir", paramLabel = "DIR",
            description = "a member keeps its data in DIR/NAME (default: /var/lib/kvd)")
    private Path dataDir = Path.of("/var/lib/kvd");

    @Parameters(paramLabel = MEMBER, description = "a member with its IP address or host name, and"
            + " further ones that its certificates must have")
    private List<String> members = List.of();

    private InitCommand(PrintStream out) {
        this.out = out;
    }

    /// Creates the command, which can be run or described.
    public static CommandLine create(PrintStream out, PrintStream err) {
        var line = new CommandLine(new InitCommand(out));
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
        if (days < 1 || days > MAX_DAYS) {
            throw new InitRefusal("--days must lie between 1 and " + MAX_DAYS);
        }
        return new ClusterFolder(root, Instant.now().plus(Duration.ofDays(days)));
    }

    @Override
    public Integer call() throws IOException, GeneralSecurityException {
        if (members.isEmpty()) {
            throw new InitRefusal("name the members, as in: kvd init m1=10.0.0.1 m2=10.0.0.2"
                    + " m3=10.0.0.3. kvd init --help tells more");
        }
        var cluster = new ClusterSettings(HexFormat.of().toHexDigits(new SecureRandom().nextLong()),
                clientPort, peerPort, consolePort, configDir.toAbsolutePath().toString(),
                dataDir.toAbsolutePath().toString(), List.of());
        for (String member : members) {
            cluster = cluster.with(MemberAddress.parse(member));
        }
        ClusterFolder folder = folder();
        folder.create(cluster);
        MemberAddress first = cluster.members().getFirst();
        out.print("""
                Wrote %s. Keep it safe: %s has the keys that sign all certificates.

                1. Install each member, such as %s.
                   %s
                2. Turn authentication on. This asks for the password of root:
                     %s

                3. Log in as root at %s, whose certificate %s has signed.
                """.formatted(quoteForShell(root), quoteForShell(folder.authoritiesFolder()),
                        first.name(), new ClusterTemplates(cluster)
                                .installInstructions(first, folder.memberFolder(first.name())),
                        quoteForShell(folder.userFolder("root").resolve("enable-auth")),
                        first.url(consolePort),
                        quoteForShell(folder.userFolder("root").resolve("ca.pem"))));
        return 0;
    }

    @Command(name = "member", description = "Writes the folder of a member that joins.")
    void member(@Parameters(paramLabel = MEMBER) String text,
            @Option(names = "--replaces", paramLabel = "NAME", description = "a member that was"
                    + " removed from the cluster; its folder stays") Optional<String> removed)
            throws IOException, GeneralSecurityException {
        MemberAddress member = MemberAddress.parse(text);
        ClusterFolder folder = folder();
        ClusterSettings cluster = folder.settings();
        folder.addMember(removed.map(cluster::without).orElse(cluster), member);
        out.print("Start " + member.name() + " within a week, and it joins the cluster.\n   "
                + new ClusterTemplates(cluster)
                        .installInstructions(member, folder.memberFolder(member.name())));
    }

    @Command(name = "user", description = "Writes a folder with the certificate of a user.")
    void user(@Parameters(paramLabel = "NAME") String name)
            throws IOException, GeneralSecurityException {
        ClusterFolder folder = folder();
        folder.addUser(name);
        out.print("""
                Wrote %s. The cluster must know the user too, and give it roles:
                  %s kvsh user add %s
                That asks for a password, which the console and the JSON gateway need. For a
                program that uses only the certificate, add --no-password: it can never get one.
                """.formatted(quoteForShell(folder.userFolder(name)),
                        quoteForShell(folder.userFolder("root").resolve("run")), name));
    }

    @Command(name = "renew", description = "Renews the certificates of members and users, or all.")
    void renew(@Parameters(paramLabel = "NAME", arity = "0..*") List<String> names)
            throws IOException, GeneralSecurityException {
        printExpiry(folder().renew(names == null ? List.of() : names));
        out.println("Copy these files over the installed ones. Members need no restart, and the"
                + " keys stay the same.");
    }

    @Command(name = "list", description = "Shows when the certificates expire.")
    void list() throws IOException {
        printExpiry(folder().certificates());
    }

    private void printExpiry(List<Path> certificates) throws IOException {
        for (Path file : certificates) {
            Instant end = ClusterFolder.read(file).getNotAfter().toInstant();
            Duration left = Duration.between(Instant.now(), end);
            out.println(end + String.format("  %-13s ",
                    left.isNegative() ? "expired" : "in " + left.toDays() + " days") + file);
        }
    }
}
