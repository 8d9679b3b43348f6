package kv.admin.web;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Signature;
import kv.admin.guard.Cookies;
import kv.admin.guard.Gatekeeper;
import kv.admin.guard.Users;
import kv.api.spi.console.ConsoleOptions;
import kv.net.Url;

/// All paths of the console: pages, their files and the calls under `/api/v1`. Thread-safe.
public final class Routes implements AutoCloseable {

    private static final String API = "/api/v1/";

    private final Users users;
    private final Gatekeeper gatekeeper;
    private final PageFrame frame;
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final EventStreams streams = new EventStreams();
    /// The wait is shorter than the 30 seconds after which Jetty ends an idle connection.
    private final LargeRequests largeRequests = new LargeRequests(Duration.ofSeconds(20));

    /// @param areas all pages, in the order of the navigation
    public Routes(ConsoleOptions options, Port port, List<Area> areas) {
        gatekeeper = new Gatekeeper(port.loopback());
        frame = new PageFrame(options, areas);
        users = new Users(options.session(), port.loopback(), options.showsKeys(),
                Cookies.of(Url.of(port.address()).port(), port.tls().isPresent()));
        List<Call> declared = areas.stream().flatMap(area -> area.calls().stream()).toList();
        var calls = new Calls(options, users, declared);
        new FrameCalls(users, calls, options.metrics()).all().forEach(own ->
                endpoints.add(new Endpoint(own.signature(), streams, own.respond())));
        declared.forEach(call -> endpoints.add(new Endpoint(call.signature(), streams,
                (context, values) -> calls.run(call, context, values))));
    }

    /// Returns why the console must not start; empty if it may.
    public Optional<String> objection() {
        return users.objection();
    }

    /// Adds all paths to the web server.
    public void register(JavalinConfig config) {
        config.routes.before(gatekeeper::admit);
        for (Area area : frame.areas()) {
            config.routes.get(area.path().equals("./") ? "/" : "/" + area.path(),
                    context -> frame.serve(context, area));
        }
        for (Endpoint endpoint : endpoints) {
            String path = API + endpoint.signature().path();
            if (endpoint.signature().hasBody()) {
                config.routes.post(path, context ->
                        largeRequests.handle(context, !users.name(context).isEmpty(), endpoint));
            } else {
                config.routes.get(path, endpoint);
            }
        }
        String description = OpenApi.describe(signatures());
        config.routes.get(API + "openapi.json",
                context -> context.contentType(Answers.JSON).result(description));
        config.routes.get("/manual", ManualPages::serve);
        config.routes.get("/manual/*", ManualPages::serve);
        config.routes.get("/{file}", Files::serve);
        config.routes.get("/{folder}/{file}", Files::serve);
        config.routes.error(404, Routes::notFound);
    }

    /// How to make each call.
    List<Signature> signatures() {
        return endpoints.stream().map(Endpoint::signature).toList();
    }

    private static void notFound(Context context) {
        if (!String.valueOf(context.res().getContentType()).startsWith("application/json")) {
            context.contentType("text/plain; charset=utf-8").result("404 page not found\n");
        }
    }

    @Override
    public void close() {
        streams.close();
    }
}
