package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The console links to the manual of its installation, and serves no other files.
@Timeout(120)
class ConsoleManualIT {

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private HttpResponse<String> get(URI address) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
    }

    /// Returns the page to which a link of another page leads.
    private HttpResponse<String> follow(HttpResponse<String> page, String link)
            throws IOException, InterruptedException {
        assertTrue(page.body().contains("href=\"" + link + '"'), link + " in " + page.body());
        HttpResponse<String> next = get(page.uri().resolve(link));
        assertEquals(200, next.statusCode(), link);
        return next;
    }

    @Test
    void theLinksLeadThroughTheManual(@TempDir Path data) throws IOException, InterruptedException {
        try (ProcessMember member =
                ProcessMember.kvd(data).start("--listen-admin-urls=http://127.0.0.1:0")) {
            URI console = member.consoleUrl().resolve("/");
            HttpResponse<String> index = follow(get(console), "manual/docs/README.md");
            HttpResponse<String> page = follow(index, "reference/proxies.md");
            assertTrue(index.body().contains("<table "), index.body());
            assertTrue(page.body().contains(" id=\"the-console-behind-nginx\""), page.body());
            follow(page, "../../../frame/manual.css");
            assertEquals("image/webp", get(index.uri().resolve("console/keys-dark.webp"))
                    .headers().firstValue("Content-Type").orElseThrow());
            for (String other : List.of("docs/none.md", "docs", "docs/../README.md")) {
                assertEquals(404, get(URI.create(console + "manual/" + other)).statusCode(), other);
            }
        }
    }
}
