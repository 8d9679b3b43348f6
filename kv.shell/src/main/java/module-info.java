/// `kvsh`: an interactive shell and single commands, with etcdctl's names and flags.
///
/// Read `kv.shell.session` (the connection), then `kv.shell.render` (etcdctl's output formats),
/// then `kv.shell.command` (one class per command), and last `kv.shell` (the program and its
/// interactive loop).
///
/// Not here: gRPC, which is a plugin, and code of the server. The shell works with every
/// etcd-compatible server.
module kv.shell {
    requires kv.api;
    requires kv.client;
    requires kv.net;
    requires ascii.table;
    requires com.google.gson;
    requires com.google.protobuf;
    requires info.picocli;
    requires java.logging;
    requires org.jline.reader;
    requires org.jline.terminal;

    // The client protocol is a plugin. The image contains the one for gRPC.
    uses kv.api.spi.client.ClientProvider;

    // picocli sets the annotated fields of the commands by reflection.
    opens kv.shell to info.picocli;
    opens kv.shell.command to info.picocli;
    opens kv.shell.command.access to info.picocli;
    opens kv.shell.command.analysis to info.picocli;
    opens kv.shell.command.bulk to info.picocli;
    opens kv.shell.command.history to info.picocli;
    opens kv.shell.command.interactive to info.picocli;
    opens kv.shell.command.tree to info.picocli;
    opens kv.shell.flags to info.picocli;
}
