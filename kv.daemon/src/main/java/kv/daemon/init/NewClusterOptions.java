package kv.daemon.init;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/// The flags of `kvd init` that describe a new cluster.
final class NewClusterOptions {

    private static final int MAX_PORT = 65_535;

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
    private Path dataDir = ShellCommands.PACKAGE_DATA_DIR;

    @Option(names = "--backup-url", paramLabel = "URL",
            description = "where all members keep the continuous backup")
    private String backupUrl = "";

    /// Describes a cluster that has no members yet.
    ClusterDescription describe(int days) {
        List<Integer> ports = List.of(clientPort, peerPort, consolePort);
        if (ports.stream().filter(port -> port > 0 && port <= MAX_PORT).distinct().count() < 3) {
            throw new InitRefusal("the three ports must differ, and lie between 1 and " + MAX_PORT);
        }
        ClusterChanges.requireUrl(backupUrl);
        var cluster = ClusterDescription.empty(ClusterDescription.newToken(), ports,
                configDir.toAbsolutePath().toString(), dataDir.toAbsolutePath().toString(), days);
        cluster.settings().put("auto-compaction-mode", "space");
        if (!backupUrl.isEmpty()) {
            cluster.settings().put("backup-url", backupUrl);
        }
        return cluster;
    }

    /// Refuses a given flag that contradicts an existing cluster.
    void requireSame(ClusterDescription cluster, ParseResult line) {
        requireSame(line, "--client-port", clientPort, cluster.clientPort());
        requireSame(line, "--peer-port", peerPort, cluster.peerPort());
        requireSame(line, "--console-port", consolePort, cluster.consolePort());
        requireSame(line, "--config-dir", configDir.toAbsolutePath(), Path.of(cluster.configDir()));
        requireSame(line, "--data-dir", dataDir.toAbsolutePath(), Path.of(cluster.dataDir()));
        requireSame(line, "--backup-url", backupUrl, cluster.settings().get("backup-url"));
    }

    private static void requireSame(ParseResult line, String flag, Object given, Object saved) {
        if (line.hasMatchedOption(flag) && !given.equals(saved)) {
            throw new InitRefusal(flag + " is only for a new cluster; leave it out. kvd init set"
                    + " changes the shared settings");
        }
    }
}
