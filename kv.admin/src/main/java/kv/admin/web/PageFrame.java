package kv.admin.web;

import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import kv.admin.frame.Area;
import kv.api.spi.console.ConsoleOptions;
import kv.api.spi.console.OwnMember;

/// Creates the HTML of the pages: the frame, with navigation and environment, around the content of
/// each page. Immutable.
///
/// @param options the environment and whether the console is read-only
/// @param areas all pages, in the order of the navigation
record PageFrame(ConsoleOptions options, List<Area> areas) {

    private static final String MANUAL_LINK = "<a href=\"manual/" + ManualPages.INDEX
            + "\"><svg aria-hidden=\"true\"><use href=\"#icon-manual\"/></svg>Manual</a>";

    /// Sends a page.
    void serve(Context context, Area area) {
        context.header("Cache-Control", "no-cache");
        context.contentType("text/html; charset=utf-8").result(html(area));
    }

    private String html(Area area) {
        String content = resource("/" + area.name() + "/" + area.name() + ".html");
        return resource("/frame/frame.html")
                .replace("{{icons}}", resource("/frame/icons.html"))
                .replace("{{title}}", escape(area.title()))
                .replace("{{name}}", area.name())
                .replace("{{modes}}", (options.readOnly() ? "read-only " : "")
                        + (options.own() == OwnMember.UNKNOWN ? "separate" : "in-member"))
                .replace("{{navigation}}", areas.stream()
                        .map(other -> link(other, other == area)).collect(Collectors.joining())
                        + (ManualPages.isInstalled() ? MANUAL_LINK : ""))
                .replace("{{environment}}", environment())
                .replace("{{content}}", content);
    }

    private static String link(Area area, boolean current) {
        return "<a href=\"" + area.path() + '"' + (current ? " aria-current=\"page\"" : "")
                + "><svg aria-hidden=\"true\"><use href=\"#icon-" + area.name() + "\"/></svg>"
                + escape(area.title()) + "</a>";
    }

    /// The line with the name of the environment and the read-only mark; empty if there are none.
    private String environment() {
        String[] parts = options.environment().split(":", 2);
        String name = escape(parts[0]) + (options.readOnly()
                ? (parts[0].isEmpty() ? "read-only" : ", read-only") : "");
        return name.isEmpty() ? "" : "<p class=\"environment\" role=\"region\""
                + " aria-label=\"Environment\" data-color=\""
                + escape(parts.length > 1 ? parts[1] : "") + "\">" + name + "</p>";
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    static String resource(String path) {
        return Files.read(path).map(content -> new String(content, StandardCharsets.UTF_8))
                .orElseThrow(() -> new IllegalStateException("the console lacks " + path));
    }
}
