package kv.admin.web;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/// Shows the manual of the installation, which fits the running version and needs no internet.
/// The pages keep their paths, so that the links between them work. Stateless.
final class ManualPages {

    static final String INDEX = "docs/README.md";

    private static final Path FOLDER = Path.of(System.getProperty("java.home"), "share/doc/kvd");
    /// A name has no other dot than that of its type, so no path leaves the folder.
    private static final Pattern PATH =
            Pattern.compile("/manual/((?:[a-z]{1,32}/){0,4}[\\w-]{1,64}\\.(md|webp|svg|yaml))");
    private static final Map<String, String> TYPES = Map.of("md", "text/html; charset=utf-8",
            "webp", "image/webp", "svg", "image/svg+xml", "yaml", "text/plain; charset=utf-8");
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    private ManualPages() {
    }

    /// False in a program that embeds kvd.
    static boolean isInstalled() {
        return FOLDER.resolve(INDEX).toFile().isFile();
    }

    static void serve(Context context) throws IOException {
        Matcher path = PATH.matcher(context.path());
        if (!path.matches() || !FOLDER.resolve(path.group(1)).toFile().isFile()) {
            context.status(404);
            return;
        }
        byte[] content = java.nio.file.Files.readAllBytes(FOLDER.resolve(path.group(1)));
        context.header("Cache-Control", "no-cache").contentType(TYPES.get(path.group(2)))
                .result(path.group(2).equals("md") ? html(path.group(1), content) : content);
    }

    private static byte[] html(String page, byte[] markdown) {
        String content = HtmlRenderer.builder().extensions(EXTENSIONS).build()
                .render(Parser.builder().extensions(EXTENSIONS).build()
                        .parse(new String(markdown, StandardCharsets.UTF_8)));
        return PageFrame.resource("/frame/manual.html")
                .replace("{{root}}", "../".repeat(page.split("/").length))
                .replace("{{page}}", page).replace("{{content}}", content)
                .getBytes(StandardCharsets.UTF_8);
    }
}
