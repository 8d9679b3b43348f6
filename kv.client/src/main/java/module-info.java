/// What the shell and the console share: the state of a cluster as seen by a client, its summary
/// for people, and keys with their history.
///
/// Read the overview of [kv.client.cluster], then [kv.client.keys] and [kv.client.history].
/// [kv.client.copy], [kv.client.diff] and [kv.client.usage] work on many keys. [kv.client.call]
/// makes single calls, on which the views of members, leases and users are built.
/// Three packages also serve the program `kvd`: [kv.client.file] saves snapshots, [kv.client.run]
/// follows the script `run`, and [kv.client.manual] writes man pages and shell completions.
///
/// Not here: the client protocol, which is a plugin (`kv.api.spi.client`), and the output of shell
/// and console.
module kv.client {
    requires transitive kv.api;
    requires kv.net;
    requires com.google.gson;
    requires com.google.protobuf;
    requires com.google.re2j;
    requires info.picocli;
    requires io.github.javadiffutils;
    requires org.apache.commons.io; // for kv.api's TextFileReader
    requires org.snakeyaml.engine;

    // `kv.shell` prints the state of the cluster, `kv.admin` serves it to browsers.
    exports kv.client.cluster to kv.shell, kv.admin;
    // The shell and the console complete keys, list them as a tree, and show earlier values.
    exports kv.client.keys to kv.shell, kv.admin;
    exports kv.client.history to kv.shell, kv.admin;
    exports kv.client.syntax to kv.shell, kv.admin;
    exports kv.client.values to kv.shell, kv.admin;
    // They copy keys, write them to files, show what has changed, and where the bytes are.
    exports kv.client.copy to kv.shell, kv.admin;
    exports kv.client.undo to kv.admin;
    exports kv.client.diff to kv.shell, kv.admin;
    exports kv.client.usage to kv.shell, kv.admin;
    exports kv.client.call to kv.shell, kv.admin, kv.daemon;
    // They ask each member who uses it, and who has changed what.
    exports kv.client.local to kv.shell, kv.admin;
    exports kv.client.traffic to kv.shell, kv.admin;
    exports kv.client.limit to kv.shell, kv.admin, kv.daemon;
    exports kv.client.quota to kv.shell, kv.admin;
    exports kv.client.safety to kv.shell, kv.admin;
    exports kv.client.audit to kv.shell, kv.admin;
    exports kv.client.events to kv.shell, kv.admin;
    // `kvsh snapshot save` and `kvd snapshot save`.
    exports kv.client.file to kv.shell, kv.daemon;
    // Both programs under the script `run` from `kvd init`.
    exports kv.client.run to kv.shell, kv.daemon;
    // The commands `completion` and `manual` of both programs.
    exports kv.client.manual to kv.shell, kv.daemon;
    // The pages of the console: members, leases, access and advice.
    exports kv.client.metrics to kv.admin, kv.shell;
    exports kv.client.members to kv.admin, kv.shell;
    exports kv.client.leases to kv.shell, kv.admin;
    exports kv.client.access to kv.shell, kv.admin, kv.daemon;
    exports kv.client.advice to kv.shell, kv.admin;

    // picocli reads the annotations of the commands.
    opens kv.client.manual to info.picocli;
}
