package kv.admin.web;

import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The static files of the pages: those next to the package of the page, and the shared ones.
/// Stateless.
final class Files {

    /// A folder and a name. No other path is looked up, so no request reaches other resources.
    private static final Pattern PATH = Pattern.compile("/(?:[a-z]+/)?[a-z-]+\\.(js|css|svg)");

    private static final Map<String, String> TYPES = Map.of(
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    /// Files of the library for charts, by their paths in the console.
    private static final Map<String, String> UPLOT = Map.of(
            "/libraries/uplot.js", "uPlot.esm.js", "/libraries/uplot.css", "uPlot.min.css");
    /// A webjar has its version in its paths.
    private static final String UPLOT_FOLDER = "META-INF/resources/webjars/uplot/1.6.30/dist/";

    private Files() {
    }

    /// Sends a file. Browsers check on each use whether it has changed, and get status 304 if it
    /// has not.
    static void serve(Context context) {
        var path = PATH.matcher(context.path());
        if (!path.matches()) {
            context.status(404);
            return;
        }
        read(context.path()).ifPresentOrElse(content -> {
            context.header("Cache-Control", "no-cache");
            context.contentType(TYPES.get(path.group(1))).result(content);
        }, () -> context.status(404));
    }

    /// Reads a resource below `kv/admin`, or a file of a library.
    static Optional<byte[]> read(String path) {
        try (InputStream in = UPLOT.containsKey(path)
                ? Files.class.getClassLoader().getResourceAsStream(UPLOT_FOLDER + UPLOT.get(path))
                : Files.class.getResourceAsStream("/kv/admin" + path)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            return Optional.empty(); // cannot happen: resources are in memory
        }
    }
}
