package kv.shell.command;

import com.google.protobuf.MessageLite;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientTls;
import kv.api.text.TerminalDetector;
import kv.api.text.TextFileReader;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.run.RunScript;
import kv.shell.command.access.Invocation;
import kv.shell.flags.EndpointOptions;
import kv.shell.flags.MessageSize;
import kv.shell.render.Format;
import kv.shell.render.Formats;
import kv.shell.session.CommandFailure;
import kv.shell.session.CommandTimeout;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Login;
import kv.shell.session.Place;
import kv.shell.session.Progress;
import kv.shell.session.UserInput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The root command with the flags that all commands share. Used by the thread that runs the
/// command.
@Command(
        name = "kvsh",
        description = "A client for kvd and etcd. Without a command, starts"
                + " an interactive shell.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class Kvsh implements Invocation {

    private final Connection connection;
    private final Streams streams;
    private final Place place;

    @Mixin
    private EndpointOptions endpoints;

    @Option(names = "--debug", scope = ScopeType.INHERIT, fallbackValue = "true",
            description = "print the shared flags, without secrets, and the time of the command")
    private boolean debug;

    @Option(names = {"-w", "--write-out"}, scope = ScopeType.INHERIT, paramLabel = "FORMAT",
            completionCandidates = FormatNames.class, defaultValue = "simple",
            description = "output: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
    private String writeOut = "simple";

    @Option(names = "--hex", scope = ScopeType.INHERIT, fallbackValue = "true",
            description = "print bytes as hexadecimal")
    private boolean hex;

    @Mixin
    private LimitOptions limits;

    @Mixin
    private UserOptions user;

    @Mixin
    private TlsOptions tls;

    @Mixin
    private ScriptOptions script;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    /// Where command lines come from.
    public enum Source {
        /// The arguments of the program, as with etcdctl.
        COMMAND_LINE,
        /// Standard input that is not a terminal, such as a pipe.
        SCRIPT,
        /// A user at a terminal.
        TERMINAL
    }

    /// Input and output of the commands.
    ///
    /// @param source where the command comes from
    /// @param input what the command reads in addition to its arguments
    /// @param out receives results
    /// @param err receives errors and warnings
    /// @param status shows the progress of a command, as for [Progress]
    /// @param columns the width of the interactive shell's terminal; 0 elsewhere
    public record Streams(Source source, UserInput input, PrintStream out, PrintStream err,
            Consumer<String> status, IntSupplier columns) {

        /// Creates streams that show no progress.
        public Streams(Source source, UserInput input, PrintStream out, PrintStream err) {
            this(source, input, out, err, Progress.NONE, () -> 0);
        }

        /// Returns what users must type before a command: `kvsh` and a space, or nothing in the
        /// interactive shell and in scripts.
        String program() {
            return source == Source.COMMAND_LINE ? "kvsh " : "";
        }
    }

    Kvsh(Connection connection, Streams streams, Place place) {
        this.connection = connection;
        this.streams = streams;
        this.place = place;
    }

    @Override
    public Connection connection() {
        target();
        connection.logInAs(user.token.isEmpty() ? user.login(connection, streams)
                : Optional.empty());
        return connection;
    }

    /// Queries all members, and names those for which the time ran out: they may only be slow.
    ///
    /// @param limit applies unless the user has set a timeout
    ClusterView cluster(Duration limit) {
        ClusterView view = connection().cluster(limit);
        List<String> late = view.members().stream().filter(MemberView::timedOut)
                .map(MemberView::shownName).sorted().toList();
        if (!late.isEmpty()) {
            err().println("The time ran out for " + String.join(", ", late)
                    + ". To wait longer, raise --command-timeout and --dial-timeout.");
        }
        return view;
    }

    private void target() {
        connection.target(new ClientOptions(endpoints(), limits.dial, limits.keepAlive,
                limits.keepAliveResponse, limits.received > 0 ? limits.received : Integer.MAX_VALUE,
                tls.certificates()), limits.command);
        connection.useToken(user.token);
    }

    /// Applies the flags without asking for a password. Another user's login ends.
    void applyFlags() {
        target();
        connection.logInAs(Login.of(user.name, user.password, () -> user.known(connection)
                .orElse("")).filter(login -> !login.password().isEmpty()));
    }

    /// Refuses a request that is larger than the flags allow.
    void checkSize(MessageLite request) {
        if (limits.sent > 0 && request.getSerializedSize() > limits.sent) {
            throw new CommandFailure(ExitCode.ERROR, "rpc error: code = ResourceExhausted desc ="
                    + " trying to send message larger than max (" + request.getSerializedSize()
                    + " vs. " + limits.sent + ")");
        }
    }

    boolean debug() {
        return debug;
    }

    @Override
    public Place place() {
        return place;
    }

    /// The flags that name commands to run.
    public ScriptOptions script() {
        return script;
    }

    /// The file of `--cert`.
    Optional<Path> certificate() {
        return tls.certificates().certificate();
    }

    List<String> endpoints() {
        ClientTls chosen = tls.certificates();
        List<String> urls = endpoints.urls(chosen.named() || chosen.trustsAnybody());
        if (RunScript.ofProcess().forbids(urls, chosen)) {
            throw new CommandFailure(ExitCode.ERROR, "run reaches only https endpoints that its"
                    + " authority verifies: for another server, start kvsh without run");
        }
        return urls;
    }

    @Override
    public Format format() {
        return format(false);
    }

    /// Returns the output format that the flags select.
    ///
    /// @param valuesAlone whether the simple format omits keys
    Format format(boolean valuesAlone) {
        return new Formats(writeOut, hex, valuesAlone)
                .to(streams.out(), streams.err(), streams.columns().getAsInt());
    }

    @Override
    public boolean onTerminal() {
        return interactive()
                || streams.source() == Source.COMMAND_LINE && TerminalDetector.isStdoutTerminal();
    }

    String formatName() {
        return writeOut;
    }

    Streams streams() {
        return streams;
    }

    @Override
    public PrintStream out() {
        return streams.out();
    }

    @Override
    public PrintStream err() {
        return streams.err();
    }

    @Override
    public Progress progress() {
        return new Progress(streams.status());
    }

    @Override
    public boolean interactive() {
        return streams.source() == Source.TERMINAL;
    }

    @Override
    public UserInput input() {
        return streams.input();
    }

    @Override
    public Optional<String> secret(String prompt) {
        return streams.input().secret(prompt);
    }

    /// Creates the error for invalid arguments, with etcdctl's text.
    static CommandFailure badArguments(String text) {
        return Invocation.badArguments(text);
    }

    /// Creates the error for an invalid flag value, with etcdctl's text.
    static CommandFailure badFeature(String text) {
        return new CommandFailure(ExitCode.BAD_FEATURE, text);
    }

    /// The flags for limits of times and sizes, shared by all commands.
    static final class LimitOptions {

        @Option(names = "--max-request-bytes", scope = ScopeType.INHERIT, paramLabel = "BYTES",
                defaultValue = "0", converter = MessageSize.class,
                description = "do not send a larger put or txn")
        private int sent;

        @Option(names = "--max-recv-bytes", scope = ScopeType.INHERIT, paramLabel = "BYTES",
                defaultValue = "0", converter = MessageSize.class,
                description = "do not accept a larger response")
        private int received;

        @Option(names = "--dial-timeout", scope = ScopeType.INHERIT, paramLabel = "TIME",
                defaultValue = "1500ms",
                description = "timeout for connecting (default: ${DEFAULT-VALUE})")
        private Duration dial = Duration.ZERO;

        @Option(names = "--command-timeout", scope = ScopeType.INHERIT, paramLabel = "TIME",
                description = "timeout of each call, once connected (default: 5s, and none for"
                        + " work that grows with the data, such as a snapshot or defrag)")
        private CommandTimeout command = CommandTimeout.DEFAULT;

        @Option(names = "--keepalive-time", scope = ScopeType.INHERIT, paramLabel = "TIME",
                defaultValue = "2s", description = "time between pings (default: ${DEFAULT-VALUE})")
        private Duration keepAlive = Duration.ZERO;

        @Option(names = "--keepalive-timeout", scope = ScopeType.INHERIT, paramLabel = "TIME",
                defaultValue = "6s", description = "timeout for the response to a ping"
                        + " (default: ${DEFAULT-VALUE})")
        private Duration keepAliveResponse = Duration.ZERO;
    }

    /// The flags for the user, shared by all commands.
    static final class UserOptions {

        @Option(names = "--user", scope = ScopeType.INHERIT, paramLabel = "NAME[:PASSWORD]",
                description = "user name; prompts for the password if it is missing")
        private String name;

        @Option(names = "--password", scope = ScopeType.INHERIT, paramLabel = "PASSWORD",
                description = "password of that user; then the name may contain a colon")
        private String password;

        @Option(names = "--auth-jwt-token", scope = ScopeType.INHERIT, paramLabel = "TOKEN",
                defaultValue = "", description = "send this token instead of logging in")
        private String token = "";

        /// Returns the user to log in as. Prompts for the password unless it is given or the user
        /// is already logged in.
        Optional<Login> login(Connection connection, Streams streams) {
            return Login.of(name, password,
                    () -> known(connection).or(() -> ask(streams)).orElse(""));
        }

        private Optional<String> known(Connection connection) {
            return connection.login().filter(last -> last.user().equals(name)).map(Login::password);
        }

        /// Asks for the password, except in a script, where the answer would be the next command.
        private static Optional<String> ask(Streams streams) {
            if (streams.source() == Source.SCRIPT) {
                throw badArguments("a script needs the password of the user: --user NAME:PASSWORD"
                        + " or ETCDCTL_PASSWORD");
            }
            return streams.input().secret("Password: ");
        }
    }

    /// The flags for TLS, shared by all commands.
    static final class TlsOptions {

        @Option(names = "--cacert", scope = ScopeType.INHERIT, paramLabel = "FILE",
                description = "CA certificates to verify the server's certificate")
        private Path authorities;

        @Option(names = "--cert", scope = ScopeType.INHERIT, paramLabel = "FILE",
                description = "client certificate")
        private Path certificate;

        @Option(names = "--key", scope = ScopeType.INHERIT, paramLabel = "FILE",
                description = "key of the client certificate")
        private Path key;

        @Option(names = "--insecure-skip-tls-verify", scope = ScopeType.INHERIT,
                fallbackValue = "true",
                description = "do not verify the server's certificate")
        private boolean trustsAnybody;

        ClientTls certificates() {
            return new ClientTls(Optional.ofNullable(certificate), Optional.ofNullable(key),
                    Optional.ofNullable(authorities), trustsAnybody);
        }
    }

    /// The flags that name commands to run, instead of a single command.
    public static final class ScriptOptions {

        @Option(names = "-c", paramLabel = "COMMANDS",
                description = "run these commands, separated by ; or line feeds")
        private List<String> commands = List.of();

        @Option(names = "-f", paramLabel = "FILE",
                description = "run the commands of a file; - is the standard input")
        private Path file;

        @Option(names = "--keep-going", description = "continue a script after an error")
        private boolean keepGoing;

        @Option(names = "--fail-fast", description = "end a script at the first error (default)")
        private Optional<Boolean> failFast = Optional.empty();

        @Option(names = "--set", paramLabel = "NAME=VALUE",
                description = "set a variable: commands contain it as $NAME")
        private Map<String, String> variables = Map.of();

        /// Opens the commands; empty if they come from the standard input.
        ///
        /// @throws IOException if the file cannot be read
        public Optional<BufferedReader> open() throws IOException {
            if (file != null && commands != null && !commands.isEmpty()) {
                throw new IOException("use either -c or -f");
            }
            if (file != null) {
                return file.toString().equals("-") ? Optional.empty()
                        : Optional.of(TextFileReader.of(Files.newInputStream(file)));
            }
            return commands == null || commands.isEmpty() ? Optional.empty()
                    : Optional.of(new BufferedReader(
                            new StringReader(String.join("\n", commands))));
        }

        /// Whether the first error ends the script.
        public boolean failFast() {
            return failFast.orElse(!keepGoing);
        }

        /// The variables that are set from the beginning.
        public Map<String, String> variables() {
            return variables == null ? Map.of() : variables;
        }
    }
}
