package kv.integration.screen;

import com.microsoft.playwright.Browser.NewPageOptions;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ClientCertificate;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kv.harness.ExternalProgram;
import kv.harness.PemCertificate;

/// A browser on the PATH, driven by Playwright, which downloads nothing. Used by one thread.
public final class Browser implements AutoCloseable {

    private static final double LIMIT_MS = 60_000;

    private final Playwright playwright;
    private final com.microsoft.playwright.Browser browser;

    /// Starts Chromium. Skips the test if it or Node.js is not installed.
    public Browser() {
        // No name is resolved, so that Chromium cannot contact its maker.
        this(Playwright::chromium, new LaunchOptions()
                .setExecutablePath(ExternalProgram.require("chromium", "chromium"))
                .setArgs(List.of("--disable-gpu",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1,"
                                + " EXCLUDE 10.0.0.1")));
    }

    private Browser(Function<Playwright, BrowserType> type, LaunchOptions options) {
        playwright = Playwright.create(new Playwright.CreateOptions().setEnv(Map.of(
                "PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1",
                "PLAYWRIGHT_NODEJS_PATH", ExternalProgram.require("node", "nodejs").toString())));
        browser = type.apply(playwright).launch(options);
        PlaywrightAssertions.setDefaultAssertionTimeout(LIMIT_MS);
    }

    /// Starts Firefox with its dark colours. Skips the test if it or Node.js is not installed.
    public static Browser darkFirefox() {
        // This channel uses WebDriver BiDi, and so needs no patched Firefox.
        return new Browser(Playwright::firefox, new LaunchOptions().setChannel("moz-firefox")
                .setExecutablePath(ExternalProgram.require("firefox-esr", "firefox-esr"))
                .setFirefoxUserPrefs(Map.of("network.dns.disabled", true, "network.proxy.type", 0,
                        "layout.css.prefers-color-scheme.content-override", 0)));
    }

    /// Opens an empty tab with its own cookies. It accepts self-signed certificates.
    public Tab tab() {
        return tab(new NewPageOptions());
    }

    /// Like [#tab()], with a certificate that it presents to one site.
    public Tab tab(URI site, PemCertificate own) {
        return tab(new NewPageOptions().setClientCertificates(List.of(
                new ClientCertificate("https://" + site.getAuthority())
                        .setCertPath(own.file()).setKeyPath(own.keyFile()))));
    }

    private Tab tab(NewPageOptions options) {
        Page page = browser.newPage(options.setIgnoreHTTPSErrors(true));
        page.setDefaultTimeout(LIMIT_MS);
        return new Tab(page);
    }

    @Override
    public void close() {
        playwright.close();
    }
}
