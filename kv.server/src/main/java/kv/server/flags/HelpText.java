package kv.server.flags;

import java.util.List;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;

/// The help text that `--help` prints.
final class HelpText {

    /// The usage, which is printed after an error in the command line.
    static final String USAGE = """
            Usage:

              kvd [flags]
                Start a server.

              kvd --version | kvd version
                Show the version.

              kvd -h | --help
                Show all flags.

              kvd init NAME=HOST... | kvd init member | user | renew | revoke | ...
                Write certificates and configuration files for a cluster with TLS, and change its
                members, users, keys and settings. kvd init --help lists the commands.

              kvd rehearse SNAPSHOT [--later SNAPSHOT --wal-dir DIR]
                Try kvd offline on copies of etcd's files: compare its results with etcd's, and
                show the memory, disk space and settings that the data needs.

              kvd check [flags]
                Tell whether kvd can take over the member of etcd that has these flags. Changes
                nothing, and works while etcd runs.

              kvd check-config [flags]
                Tell whether a server accepts these flags, before you restart a member with them.

              kvd plugins [flags]
                List the plugins, their settings, and what a server with these flags does with
                each of them and with each file of the plugin directory.

              kvd snapshot save | status | restore
                Save the data of a running or stopped member, inspect a saved file, or create a
                new cluster from it.

              kvd backup list | verify | restore URL
                Show or check the continuous backup at a --backup-url, or create a new cluster
                from any of its moments.

              kvd recover --from DIR
                Create a new cluster from the data of a stopped voter or replica, after the
                quorum is lost for good.

              kvd inspect | verify
                Show the ids, members and log positions of a stopped member of kvd or etcd, or
                check every checksum of it or of a snapshot.

              kvd migrate | defrag | hashkv
                Work on the data directory of a stopped member: write it as one of etcd, give
                unused space back, or show its hash.

              kvd gateway start | kvd grpc-proxy start
                Stand between clients and the members of a cluster: forward TCP connections, or
                combine requests.

              kvd console start
                Serve the browser console for any cluster of kvd or etcd.

              kvd completion bash | zsh | fish | powershell
                Print completions for a shell.
            """;

    private static final String ABOUT = """
            kvd is a replicated key-value server that is compatible with etcd 3.7.
            The manual is in the folder docs of the installation, such as /usr/lib/kvd/docs.

            """;

    private static final String SETTINGS = """

            Settings:

              A flag is --name=value or --name value. Flags without a value are switched on by
              --name, and off by --name=false. Each flag has an environment variable, such as
              ETCD_DATA_DIR for --data-dir; do not set both.

              --config-file FILE, or ETCD_CONFIG_FILE
                Read all settings from a YAML file. Other flags and variables are then ignored.

            Examples:

              kvd
                A server for this machine, with its data in ./default.etcd.

              kvd --name m1 --data-dir /var/lib/kvd \\
                  --listen-client-urls http://0.0.0.0:2379 \\
                  --advertise-client-urls http://10.0.0.1:2379
                A server for other machines.

              kvd --name m1 --initial-cluster m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380 \\
                  --listen-peer-urls http://10.0.0.1:2380 \\
                  --initial-advertise-peer-urls http://10.0.0.1:2380
                The first of two members. Start the other one with the same --initial-cluster.

            Exit codes:

              0
                Stopped without an error.
              1
                Could not start; the message says what to do.
              2
                Invalid command line.
              3, 64 and above
                Failed while running; the log says why.

            The flags, each with its default:

            """;

    private HelpText() {
    }

    /// The manual: usage, examples, and all flags with their defaults in the groups of etcd.
    static String manual() {
        var text = new StringBuilder(ABOUT).append(USAGE).append(SETTINGS);
        int start = text.length();
        FlagTable.GROUPS.forEach((heading, flags) -> {
            text.append(text.length() == start ? "" : "\n").append(heading).append(":\n");
            append(text, flags);
        });
        return text.toString();
    }

    private static void append(StringBuilder text, List<Flag> flags) {
        for (Flag flag : flags) {
            String standard = flag.name().equals("data-dir") ? "${name}.etcd" : flag.standard();
            text.append("  --").append(flag.name()).append(" '").append(standard).append("'\n");
            text.append("    ").append(flag.description()).append('\n');
        }
    }
}
