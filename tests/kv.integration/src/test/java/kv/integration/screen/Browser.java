package kv.integration.screen;

import com.microsoft.playwright.Browser.NewPageOptions;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.harness.ExternalProgram;

/// The Chromium on the PATH, driven by Playwright, which downloads nothing. Used by one thread.
public final class Browser implements AutoCloseable {

    private static final double LIMIT_MS = 60_000;

    private final Playwright playwright;
    private final com.microsoft.playwright.Browser chromium;

    /// Starts Chromium. Skips the test if it or Node.js is not installed.
    public Browser() {
        Path program = ExternalProgram.require("chromium", "chromium");
        playwright = Playwright.create(new Playwright.CreateOptions().setEnv(Map.of(
                "PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1",
                "PLAYWRIGHT_NODEJS_PATH", ExternalProgram.require("node", "nodejs").toString())));
        // No name is resolved, so that Chromium cannot contact its maker.
        chromium = playwright.chromium().launch(new LaunchOptions().setExecutablePath(program)
                .setArgs(List.of("--disable-gpu",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1,"
                                + " EXCLUDE 10.0.0.1")));
        PlaywrightAssertions.setDefaultAssertionTimeout(LIMIT_MS);
    }

    /// Opens an empty tab with its own cookies. It accepts self-signed certificates.
    public Tab tab() {
        Page page = chromium.newPage(new NewPageOptions().setIgnoreHTTPSErrors(true));
        page.setDefaultTimeout(LIMIT_MS);
        return new Tab(page);
    }

    @Override
    public void close() {
        playwright.close();
    }
}
