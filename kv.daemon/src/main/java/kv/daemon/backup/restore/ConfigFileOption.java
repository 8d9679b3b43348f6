package kv.daemon.backup.restore;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.member.config.BackupConfig;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.config.StorageConfig;
import kv.server.flags.Flags;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The flag `--config-file` of a restore, which supplies the flags that the command line omits.
public final class ConfigFileOption {

    private static final String TOKEN = "--initial-cluster-token";
    private static final String ENGINE = "--storage-engine";

    @Spec
    private CommandSpec mixin;

    @Option(names = "--config-file", paramLabel = "FILE", description = "take the name, peer URLs,"
            + " directories, engine, plugins and backup from this member's configuration; needs"
            + " --initial-cluster and a new " + TOKEN)
    private Optional<Path> file = Optional.empty();

    /// Sets the omitted flags of the command; does nothing without a file.
    ///
    /// @param createsMember false if the command writes only a snapshot file
    /// @return the file's backup settings
    /// @throws RefusedStart if the file is invalid, or the flags describe no new cluster
    public Optional<BackupConfig> apply(boolean createsMember) {
        if (file.isEmpty()) {
            return Optional.empty();
        }
        ServerConfig config = read(file.get());
        if (createsMember) {
            requireNewCluster(config.cluster().token());
            applyMember(config);
        }
        applyEngine(config.storage());
        applyPlugins(config.storage().plugins());
        return config.storage().backup();
    }

    /// Sets the omitted flags of a command that chooses the members and the token itself.
    ///
    /// @return the instruction for starting the member
    /// @throws RefusedStart if the file is invalid
    public static String applyTo(CommandSpec command, Path file) {
        var option = new ConfigFileOption();
        option.mixin = command;
        option.file = Optional.of(file);
        ServerConfig config = read(file);
        option.applyMember(config);
        option.applyEngine(config.storage());
        option.applyPlugins(config.storage().plugins());
        return option.howToStart().orElseThrow();
    }

    /// @throws RefusedStart if the file is invalid
    public static Optional<BackupConfig> backupIn(Path file) {
        return read(file).storage().backup();
    }

    private static ServerConfig read(Path file) {
        // The restore itself checks the schemes of the URLs that it uses.
        return ((Flags.Request.Run) Flags.read(
                List.of("--config-file=" + file.toAbsolutePath()), Map.of(), (_, _) -> true))
                .config();
    }

    private void applyMember(ServerConfig config) {
        setIfOmitted("--name", config.member().name());
        setIfOmitted("--data-dir", Optional.of(config.member().dataDirectory()));
        setIfOmitted("--wal-dir", config.member().dedicatedWal());
        setIfOmitted("--initial-advertise-peer-urls", config.cluster().advertisePeer().stream()
                .map(URI::toString).collect(Collectors.joining(",")));
    }

    /// The file's members are those of the founding day. With its token, the new cluster could get
    /// the ids of the former one, whose surviving members would then mix their log with it.
    private void requireNewCluster(String formerToken) {
        if (!isGiven("--initial-cluster") || !isGiven(TOKEN)) {
            throw refusal("a restore never takes the members or the token from " + file.get());
        }
        if (Optional.of(formerToken).equals(flag(TOKEN).getValue())) {
            throw refusal(TOKEN + " is that of the former cluster in " + file.get());
        }
    }

    private static RefusedStart refusal(String reason) {
        return RefusedStart.because("cannot restore", reason + ". Next: give all members in"
                + " --initial-cluster, and a new " + TOKEN + ". For a cluster from kvd init,"
                + " kvd init restore prints the commands.");
    }

    private void applyEngine(StorageConfig storage) {
        setIfOmitted(ENGINE, storage.engine());
        if (storage.engine().equals(flag(ENGINE).getValue())) { // another would refuse the options
            Map<String, String> options = new HashMap<>(storage.options());
            options.putAll(flag("--storage-option").getValue());
            flag("--storage-option").setValue(options);
        }
    }

    private void applyPlugins(PluginConfig plugins) {
        setIfOmitted("--plugin-dir", plugins.directory().map(Path::toString).orElse(""));
        setIfOmitted("--disable-plugin", List.copyOf(plugins.disabled()));
        List<String> options = new ArrayList<>();
        plugins.options().forEach((plugin, values) ->
                values.forEach((key, value) -> options.add(plugin + "." + key + "=" + value)));
        options.addAll(flag("--plugin-option").getValue()); // the last value of a key counts
        flag("--plugin-option").setValue(options);
    }

    /// The instruction for starting the restored member; empty without a file.
    public Optional<String> howToStart() {
        String overridden = Stream.of("--name", "--data-dir", "--wal-dir", ENGINE,
                "--initial-advertise-peer-urls").filter(this::isGiven)
                .collect(Collectors.joining(", "));
        return file.map(path -> "start the member with --config-file " + path
                + (overridden.isEmpty() ? "" : ", once that file has your " + overridden));
    }

    private void setIfOmitted(String name, Object value) {
        if (!isGiven(name)) {
            flag(name).setValue(value);
        }
    }

    private boolean isGiven(String name) {
        return mixin.commandLine().getParseResult().hasMatchedOption(name);
    }

    private OptionSpec flag(String name) {
        return mixin.commandLine().getCommandSpec().findOption(name);
    }
}
