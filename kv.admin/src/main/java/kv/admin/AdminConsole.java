package kv.admin;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import kv.admin.access.AccessArea;
import kv.admin.advice.AdviceArea;
import kv.admin.audit.AuditArea;
import kv.admin.clients.ClientsArea;
import kv.admin.cluster.Readings;
import kv.admin.events.EventsArea;
import kv.admin.frame.Area;
import kv.admin.frame.Masks;
import kv.admin.history.HistoryArea;
import kv.admin.keys.KeysArea;
import kv.admin.leases.LeasesArea;
import kv.admin.locks.LocksArea;
import kv.admin.maintenance.MaintenanceArea;
import kv.admin.members.MembersArea;
import kv.admin.overview.OverviewArea;
import kv.admin.plugins.PluginsArea;
import kv.admin.space.SpaceArea;
import kv.admin.transactions.TransactionsArea;
import kv.admin.watch.WatchArea;
import kv.admin.web.Port;
import kv.admin.web.Routes;
import kv.api.spi.console.ConsoleOptions;
import kv.api.spi.console.ConsoleProvider;
import kv.net.WaitingThreads;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/// A running console: a web server on one address. Any thread may close it.
///
/// It has two permanent threads, one that accepts connections and one that waits for requests. Each
/// request runs on its own thread, which may block on the cluster.
final class AdminConsole implements ConsoleProvider.Console {

    private static final int MAX_THREADS = 8;
    private static final int MIN_THREADS = 2;
    private static final int IDLE_THREAD_MS = 60_000;
    /// A value of etcd's maximum size, and its escapes in JSON.
    private static final int MAX_REQUEST_BYTES = 4 * 1024 * 1024;

    private final Javalin server;
    private final URI address;
    private final Routes routes;
    private final OverviewArea overview;

    private AdminConsole(Javalin server, URI address, Routes routes, OverviewArea overview) {
        this.server = server;
        this.address = address;
        this.routes = routes;
        this.overview = overview;
    }

    /// Starts the console.
    ///
    /// @throws UncheckedIOException if the address is in use or not allowed; the message says why
    static AdminConsole start(ConsoleOptions options) {
        return start(options, Port.bind(options.address(), options.tls()));
    }

    /// Starts the console on a bound port.
    static AdminConsole start(ConsoleOptions options, Port port) {
        var masks = Masks.of(options.maskedKeys());
        var overview = new OverviewArea(options.metrics(), options.session());
        var readings = new Readings();
        List<Area> areas = List.of(overview.area(), new MembersArea(readings).area(),
                new EventsArea().area(), new ClientsArea().area(),
                new KeysArea(masks).area(), new HistoryArea().area(), new SpaceArea().area(),
                new TransactionsArea(masks).area(), new WatchArea(masks).area(),
                new LeasesArea().area(), new LocksArea(masks).area(), new AccessArea().area(),
                new MaintenanceArea(options.own()).area(), new AdviceArea(readings).area(),
                new AuditArea(options.own()).area(), new PluginsArea(options.own()).area());
        var routes = new Routes(options, port, areas);
        routes.objection().ifPresent(reason -> {
            overview.close();
            throw port.refuse(reason);
        });
        Javalin server = Javalin.create(config -> {
            configure(config, port);
            routes.register(config);
        }).start();
        overview.start();
        return new AdminConsole(server, port.address(), routes, overview);
    }

    private static void configure(JavalinConfig config, Port port) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.maxRequestSize = MAX_REQUEST_BYTES;
        config.http.generateEtags = true;
        config.jetty.threadPool = threads();
        config.jetty.addConnector(port::connector);
    }

    private static QueuedThreadPool threads() {
        var threads = new QueuedThreadPool(MAX_THREADS, MIN_THREADS, IDLE_THREAD_MS);
        threads.setName("kvd-console");
        threads.setDaemon(true);
        threads.setVirtualThreadsExecutor(WaitingThreads.executor("kvd-waiting"));
        return threads;
    }

    @Override
    public URI address() {
        return address;
    }

    @Override
    public void close() {
        overview.close();
        routes.close();
        server.stop();
    }
}
