package kv.admin.web;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Shows the manual of the installation, which fits the running version and needs no internet.
/// The pages keep their paths, so that the links between them work. Stateless.
final class ManualPages {

    static final String INDEX = "docs/README.md";

    private static final String ROOT = "/manual/";
    private static final String LICENCE = "LICENSE";
    private static final Path HOME = Path.of(System.getProperty("java.home"));
    /// The Debian package has the image in `/usr/lib/kvd`, and the manual in `/usr/share`.
    private static final Path FOLDER = HOME.resolve(
            HOME.resolve("share").toFile().exists() ? "share/doc/kvd" : "../../share/doc/kvd");
    /// A name has no other dot than that of its type, so no path leaves the folder.
    private static final Pattern NAME =
            Pattern.compile("(?:[a-z]{1,32}/){0,4}[\\w-]{1,64}\\.(md|webp|svg|yaml|json)");
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Map<String, String> TYPES = Map.of("md", "text/html; charset=utf-8",
            "webp", "image/webp", "svg", "image/svg+xml");

    private ManualPages() {
    }

    /// False in a program that embeds kvd.
    static boolean isInstalled() {
        return find(INDEX).isPresent();
    }

    static void serve(Context context) throws IOException {
        if (context.path().length() <= ROOT.length() && isInstalled()) {
            // Relative, because a proxy may serve the console below a path.
            context.redirect((context.path().equals(ROOT) ? "" : "manual/") + INDEX);
            return;
        }
        String name = context.path().replaceFirst("^" + ROOT, "");
        Optional<Path> file = find(name);
        if (file.isEmpty()) {
            context.status(HttpStatus.NOT_FOUND);
            return;
        }
        byte[] content = java.nio.file.Files.readAllBytes(file.get());
        String type = name.substring(name.lastIndexOf('.') + 1);
        context.header("Cache-Control", "no-cache").contentType(TYPES.getOrDefault(type, TEXT))
                .result(type.equals("md") ? html(name, content) : content);
    }

    /// The installed file with this path in the repository. Debian calls the licence `copyright`.
    private static Optional<Path> find(String name) {
        Stream<Path> places = name.equals(LICENCE)
                ? Stream.of(HOME.resolve(LICENCE), FOLDER.resolve("copyright"))
                : Stream.of(name).filter(NAME.asMatchPredicate()).map(FOLDER::resolve);
        return places.filter(place -> place.toFile().isFile()).findFirst();
    }

    private static byte[] html(String page, byte[] markdown) {
        String content = ManualHtml.render(new String(markdown, StandardCharsets.UTF_8),
                link -> find(Path.of(page).resolveSibling(link).normalize().toString())
                        .isPresent());
        return PageFrame.resource("/frame/manual.html")
                .replace("{{root}}", "../".repeat(page.split("/").length))
                .replace("{{page}}", page).replace("{{content}}", content)
                .getBytes(StandardCharsets.UTF_8);
    }
}
