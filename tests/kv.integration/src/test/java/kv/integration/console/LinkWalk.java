package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.APIResponse;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.integration.screen.Tab;

/// Follows links within a console, and from the manual's pages onwards. It opens each page once,
/// and leaves out links to other sites.
final class LinkWalk {

    private final Tab tab;
    private final URI console;
    private final Deque<Link> waiting = new ArrayDeque<>();
    /// The ids of the elements on each page, by its path.
    private final Map<String, Set<String>> anchors = new HashMap<>();
    private final List<String> broken = new ArrayList<>();

    private record Link(String from, URI target) {
    }

    LinkWalk(Tab tab, URI console) {
        this.tab = tab;
        this.console = console;
    }

    void add(URI target) {
        if (target.toString().startsWith(console.toString())) {
            waiting.add(new Link(tab.page().url(), target));
        }
    }

    /// Adds the links and the pictures of the open page.
    void addThoseOfThePage() {
        texts("[...document.querySelectorAll('main :is(a[href], img, source)')]"
                + ".map(one => new URL(one.href || one.src || one.srcset, location).href)")
                .forEach(url -> add(URI.create(url)));
    }

    /// Fails if a file or a section is missing, and returns the paths that it has reached.
    Set<String> followAll() {
        while (!waiting.isEmpty()) {
            Link link = waiting.poll();
            String path = link.target().getPath();
            if (!anchors.containsKey(path)) {
                anchors.put(path, visit(link));
            }
            String section = link.target().getFragment();
            if (section != null && !anchors.get(path).contains(section)) {
                broken.add("no section: " + link);
            }
        }
        assertEquals(List.of(), broken);
        return anchors.keySet();
    }

    private Set<String> visit(Link link) {
        APIResponse response = tab.page().request().get(link.target().toString());
        if (!response.ok()) {
            broken.add(response.status() + ": " + link);
        }
        if (!response.ok() || !response.headers().get("content-type").startsWith("text/html")) {
            return Set.of();
        }
        tab.open(link.target());
        if (link.target().getPath().startsWith("/manual")) {
            addThoseOfThePage();
        }
        return new HashSet<>(texts("[...document.querySelectorAll('[id]')].map(one => one.id)"));
    }

    private List<String> texts(String script) {
        return ((List<?>) tab.page().evaluate(script)).stream().map(String::valueOf).toList();
    }
}
