package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Makes the pictures in `docs/console`. Its name does not end in `IT`, so a build runs it only if
/// `-Dit.test` names it.
class ConsolePictures {

    private static final Path ROOT = Path.of(System.getProperty("kvd.root")).normalize();
    /// The shortest time span that the console's charts show.
    private static final long CHART_WINDOW_MS = 300_000;
    private static final long TWO_UPDATES_MS = 5_000;

    private final List<String> pagesWithLocalPaths = new ArrayList<>();
    @TempDir
    private Path data;
    private Tab tab;
    private URI console;

    @Test
    @Timeout(900)
    void takesAllPictures() throws IOException {
        try (var cluster = ProcessCluster.ofThree(data, "--listen-admin-urls", "http://127.0.0.1:0",
                        "--auth-token-ttl", "900", "--auto-compaction-retention", "1h",
                        "--backup-url", Files.createDirectory(data.resolve("backup")).toUri())
                        .start();
                var http = HttpClient.newHttpClient();
                var _ = new PictureWorkload(http, cluster.members());
                var browser = new Browser()) {
            console = cluster.member(1).consoleUrl();
            tab = browser.tab();
            logIn();
            long full = System.currentTimeMillis() + CHART_WINDOW_MS;
            captureDataPages();
            captureOperationPages();
            Await.pause(Math.max(0, full - System.currentTimeMillis()));
            open("");
            Await.pause(TWO_UPDATES_MS); // a rate needs two readings
            tab.shows("#sentence", "Healthy");
            save("overview");
        }
        assertEquals(List.of(), pagesWithLocalPaths, "pages that show a path of this machine");
    }

    /// Logs in at the overview page. From this visit on, the charts record the other members.
    private void logIn() {
        tab.page().setViewportSize(1280, 800); // wide enough for the whole navigation
        open("");
        tab.fill("dialog [name=username]", "root");
        tab.enter("dialog [name=password]", PictureWorkload.PASSWORD);
        tab.shows("#user", "root");
        tab.shows("#sentence", "Healthy");
    }

    private void captureDataPages() throws IOException {
        open("keys#" + PictureWorkload.SETTINGS_KEY);
        tab.shows("#changes", "timeoutMs");
        tab.shows("#freshness", "Live");
        save("keys");
        capturePage("leases", "leases", "#leases", "/shop/instances/");
        capturePage("locks", "locks", "#locks", "waiter 2");
        open("watch");
        tab.page().locator("#changes tbody tr").nth(14).waitFor();
        save("watch");
        open("transactions");
        tab.fill("#if [name=key]", "/shop/instances/cart-1");
        tab.fillEditor("#if", "10.0.1.1:8080");
        tab.fill("#then [name=key]", "/shop/primary/cart");
        tab.fillEditor("#then", "cart-1");
        tab.click("Try without changing anything");
        tab.shows("#result", "cart-1");
        save("transactions");
    }

    private void captureOperationPages() throws IOException {
        open("access");
        tab.fill("#tester", "shop");
        tab.enter("#key", PictureWorkload.SETTINGS_KEY);
        tab.shows("#answer", "shop may");
        save("access");
        open("maintenance");
        tab.click("Compare hashes");
        tab.shows("#result", "the same data");
        save("maintenance");
        capturePage("plugins", "plugins", "#plugins", "rocksdb");
        capturePage("audit", "audit", "#records", "root");
        capturePage("clients", "clients", "#traffic", "127.0.0.1");
        capturePage("members", "members", "#members", "leader");
        capturePage("advice", "advice", "#summary", "rules");
    }

    private void open(String page) {
        tab.open(console.resolve("/" + page));
    }

    private void capturePage(String name, String page, String selector, String text)
            throws IOException {
        open(page);
        tab.shows(selector, text);
        save(name);
    }

    /// Saves light and dark screenshots. Playwright writes only PNG and JPEG, so Chromium is asked
    /// directly for the smaller WebP.
    private void save(String name) throws IOException {
        Page page = tab.page();
        page.evaluate("document.activeElement.blur(); scrollTo(0, 0)");
        String text = page.innerText("body");
        if (text.contains(data.toString()) || text.contains(ROOT.toString())) {
            pagesWithLocalPaths.add(name);
        }
        var format = new JsonObject();
        format.addProperty("format", "webp");
        format.addProperty("quality", 70);
        CDPSession chromium = page.context().newCDPSession(page);
        for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            // No event signals that all parts of a page have loaded and changed their colours.
            Await.pause(700);
            var image = chromium.send("Page.captureScreenshot", format).get("data").getAsString();
            String file = name + "-" + scheme.name().toLowerCase(Locale.ROOT) + ".webp";
            Files.write(ROOT.resolve("docs/console/" + file), Base64.getDecoder().decode(image));
        }
    }
}
