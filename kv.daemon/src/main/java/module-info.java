/// The program `kvd`: its command line, the process with its signals, log and exit codes, and the
/// tools for snapshots and for the files of a stopped member. Read [kv.daemon.Main] first.
///
/// Not here: how a server starts and which plugins it has (`kv.server`).
module kv.daemon {
    requires kv.api;
    requires kv.client;
    requires kv.member;
    requires kv.net;
    requires kv.raft;
    requires kv.server;
    requires kv.store;
    requires kv.transport;
    requires com.google.gson;
    requires com.google.protobuf;
    requires info.picocli;
    requires java.management;

    // picocli reads the annotations of commands by reflection.
    opens kv.daemon.backup to info.picocli;
    opens kv.daemon.backup.restore to info.picocli;
    opens kv.daemon.offline to info.picocli;
    opens kv.daemon.recover to info.picocli;
    opens kv.daemon.rehearsal to info.picocli;
    // Gson reads the settings of a cluster in the same way.
    opens kv.daemon.init to info.picocli, com.google.gson;
}
