package kv.server.flags;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import kv.api.text.SizeText;
import kv.member.config.ClusterConfig;
import kv.member.config.ClusterState;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.config.Version;
import kv.server.flags.table.FlagTable;
import kv.server.flags.text.BadValue;
import kv.server.flags.text.InitialCluster;
import kv.server.flags.text.UrlText;

/// Reads the configuration from the command line and the environment, or from a file. Stateless.
public final class Flags {

    /// etcd's exit code for an invalid command line.
    private static final int BAD_COMMAND_LINE = 2;

    private Flags() {
    }

    /// What the command line asks the program to do.
    public sealed interface Request {

        /// Run a member.
        ///
        /// @param config the member's configuration
        /// @param notices messages to write when the log is open
        /// @param ignoredDirectories the data directories that a configuration file has displaced
        /// @param source the configuration file; empty for flags and variables
        record Run(ServerConfig config, List<Notice> notices,
                List<IgnoredDirectory> ignoredDirectories, Optional<ConfigSource> source)
                implements Request {
        }

        /// Print text and exit: help, the version, or an error in the command line.
        ///
        /// @param out text for standard output
        /// @param err text for standard error
        /// @param exitCode 0, or 2 for a bad command line
        record Print(String out, String err, int exitCode) implements Request {
        }
    }

    /// Reads the configuration of a server without transport plugins.
    ///
    /// @throws RefusedStart if the syntax is correct but the configuration cannot be used
    public static Request read(List<String> arguments, Map<String, String> environment) {
        return read(arguments, environment, (config, unused) -> false);
    }

    /// Reads flags and `ETCD_*` variables, or the file that `--config-file` names.
    ///
    /// @param schemes whether the plugins of a configuration have a URL scheme that etcd lacks
    /// @throws RefusedStart if the syntax is correct but the configuration cannot be used
    public static Request read(List<String> arguments, Map<String, String> environment,
            BiPredicate<ServerConfig, String> schemes) {
        try {
            if (arguments.equals(List.of("version"))) {
                return new Request.Print(Version.text(), "", 0);
            }
            CommandLineReader.Given given = CommandLineReader.read(arguments);
            if (given.help()) {
                return new Request.Print(HelpText.manual(), "", 0);
            }
            if (given.version()) {
                return new Request.Print(Version.text(), "", 0);
            }
            if (!given.words().isEmpty()) {
                throw RefusedStart.because(BadValue.REFUSAL,
                        "\"" + given.words().getFirst() + "\" is not a valid flag");
            }
            return run(given.flags(), environment, schemes);
        } catch (BadCommandLine e) {
            return new Request.Print(
                    "", e.getMessage() + "\n" + HelpText.USAGE, BAD_COMMAND_LINE);
        }
    }

    /// Finds the log format in the arguments or the environment. Works as far as possible even if
    /// other arguments are invalid, so that their error messages have the right format.
    public static Optional<String> logFormat(
            List<String> arguments, Map<String, String> environment) {
        String variable = environment.get("ETCD_LOG_FORMAT");
        try {
            return Optional.ofNullable(CommandLineReader.read(arguments).flags()
                    .getOrDefault("log-format", variable));
        } catch (BadCommandLine e) {
            return Optional.ofNullable(variable);
        }
    }

    /// The `memory-limit` of a configuration file in bytes; empty if it has none or is invalid.
    public static OptionalLong memoryLimitIn(String path) {
        try {
            return SizeText.parse(FileReader.read(path, new ArrayList<>()).values()
                    .getOrDefault("memory-limit", ""));
        } catch (RefusedStart reportedByTheStart) {
            return OptionalLong.empty();
        }
    }

    /// Creates the settings of a new cluster without transport plugins.
    public static ClusterConfig cluster(String initialCluster, String token, String advertisePeer) {
        return cluster(initialCluster, token, advertisePeer, unused -> false);
    }

    /// Creates the settings of the new cluster for `snapshot restore`, from values in the format of
    /// the server's flags.
    ///
    /// @param schemes whether a plugin has a URL scheme that etcd lacks
    /// @throws RefusedStart if a URL is invalid
    public static ClusterConfig cluster(
            String initialCluster, String token, String advertisePeer, Predicate<String> schemes) {
        try {
            var cluster = new ClusterConfig(InitialCluster.parse(initialCluster), token,
                    ClusterState.NEW, true, UrlText.list(advertisePeer), List.of(),
                    new Discovery.Flags(), false, true);
            new SchemeCheck(schemes).checkInitialCluster(cluster);
            return cluster;
        } catch (BadValue e) {
            throw RefusedStart.because("discovery failed", e.getMessage());
        }
    }

    private static Request run(Map<String, String> given, Map<String, String> environment,
            BiPredicate<ServerConfig, String> schemes) {
        String file = given.getOrDefault(FlagTable.CONFIG_FILE.name(), "");
        if (file.isEmpty()) {
            file = environment.getOrDefault(FlagTable.CONFIG_FILE.variable(), "");
        }
        List<Notice> notices = new ArrayList<>();
        notices.addAll(EnvironmentReader.ignoredPasswords(environment, !file.isEmpty()));
        if (!file.isEmpty()) {
            ConfigFile settings = FileReader.read(file, notices);
            new IgnoredProtection(settings).check(given, environment);
            Request.Run run = runFromFile(settings, notices, schemes);
            return new Request.Run(run.config(), run.notices(),
                    IgnoredDirectory.find(settings, given, environment),
                    Optional.of(new ConfigSource(Path.of(file), settings.digest())));
        }
        Map<String, String> flags = new LinkedHashMap<>(given);
        flags.remove(FlagTable.CONFIG_FILE.name());
        return run(new FlagValues(CurrentNames.of(
                new EnvironmentReader(environment, notices).with(flags), notices),
                Optional.empty()), flags.keySet(), notices, schemes);
    }

    /// Uses the configuration file. Like etcd, ignores all other flags and variables.
    private static Request.Run runFromFile(
            ConfigFile file, List<Notice> notices, BiPredicate<ServerConfig, String> schemes) {
        notices.addFirst(Notice.info("loaded server configuration, other configuration command"
                + " line flags and environment variables will be ignored if provided",
                "path", file.path()));
        try {
            return run(new FlagValues(CurrentNames.of(file.values(), notices), Optional.of(file)),
                    Set.of(), notices, schemes);
        } catch (RefusedStart e) {
            throw file.locate(e);
        } catch (BadCommandLine e) {
            throw file.locate(RefusedStart.because(BadValue.REFUSAL, e.getMessage()));
        }
    }

    private static Request.Run run(FlagValues values, Set<String> onCommandLine,
            List<Notice> notices, BiPredicate<ServerConfig, String> schemes) {
        new FlagRules(values).check();
        ServerConfig config = new ConfigBuilder(values, notices).build();
        var check = new SchemeCheck(scheme -> schemes.test(config, scheme));
        check.checkFlags(values, onCommandLine);
        check.checkInitialCluster(config.cluster());
        return new Request.Run(config, List.copyOf(notices), List.of(), Optional.empty());
    }
}
