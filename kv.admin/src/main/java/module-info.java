/// The browser console. It uses a client session and the metrics like any other client, so it also
/// works with an etcd server.
///
/// Read the overview of [kv.admin]. The web pages are in the resources.
///
/// Not here: code of the server. A member loads this module's classes only if
/// `--listen-admin-urls` is set.
module kv.admin {
    requires kv.api;
    requires kv.client;
    requires kv.net;
    requires com.google.gson;
    requires com.google.protobuf;
    requires io.javalin;
    requires jakarta.servlet;
    // Shows the manual.
    requires org.commonmark;
    requires org.commonmark.ext.gfm.tables;
    requires org.commonmark.ext.heading.anchor;
    // The script that draws charts.
    requires uplot;
    // Javalin uses this module by reflection, and no other module requires it.
    requires java.management;
    // Needed for TLS, and for settings of Jetty that Javalin exposes.
    requires org.eclipse.jetty.ee10.servlet;
    requires org.eclipse.jetty.server;
    requires org.eclipse.jetty.util;

    // The responses are records, which Gson converts to JSON.
    opens kv.admin.access to com.google.gson;
    opens kv.admin.advice to com.google.gson;
    opens kv.admin.audit to com.google.gson;
    opens kv.admin.bulk to com.google.gson;
    opens kv.admin.clients to com.google.gson;
    opens kv.admin.cluster to com.google.gson;
    opens kv.admin.events to com.google.gson;
    opens kv.admin.frame to com.google.gson;
    opens kv.admin.history to com.google.gson;
    opens kv.admin.keys to com.google.gson;
    opens kv.admin.leases to com.google.gson;
    opens kv.admin.locks to com.google.gson;
    opens kv.admin.maintenance to com.google.gson;
    opens kv.admin.members to com.google.gson;
    opens kv.admin.overview to com.google.gson;
    opens kv.admin.plugins to com.google.gson;
    opens kv.admin.space to com.google.gson;
    opens kv.admin.transactions to com.google.gson;
    opens kv.admin.watch to com.google.gson;
    opens kv.admin.web to com.google.gson;

    // The console that `--listen-admin-urls` starts.
    provides kv.api.spi.console.ConsoleProvider with kv.admin.AdminConsoleProvider;

    // `kvd console start`.
    provides kv.api.spi.program.ProgramProvider with kv.admin.ConsoleProgram;
}
