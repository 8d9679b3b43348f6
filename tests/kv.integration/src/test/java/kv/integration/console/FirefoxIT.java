package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The parts of the console in which browsers differ most: meters and the editor.
@Tag("long")
@Timeout(300)
class FirefoxIT {

    @Test
    void showsWarningsAndMetersAndEditsAValue(@TempDir Path data) throws IOException {
        try (var browser = Browser.darkFirefox(); var server = ProcessMember.kvd(data)
                .start("--listen-admin-urls", "http://127.0.0.1:0")) {
            fillQuotas(server);
            Tab tab = browser.tab();
            tab.open(server.consoleUrl());
            assertThat(tab.page().locator("#notes > [data-level=concern]:has-text('quota')"))
                    .hasCount(2);

            tab.open(server.consoleUrl().resolve("/space"));
            assertEquals("29312d", middleOfMeter(tab, "/a/"), "empty is dark");
            assertEquals("f0c36b", middleOfMeter(tab, "/b/"), "nearly full is amber");
            assertEquals("ff9a90", middleOfMeter(tab, "/c/"), "full is red");
            tab.leave(); // the policy has refused a style that Playwright adds for screenshots

            server.rpc().put("app", "a: 1\r\n");
            tab.open(server.consoleUrl().resolve("/keys#app"));
            tab.click("Edit");
            tab.shows("#edited .ace_tag", "a");
            tab.page().keyboard().type("b: 2\n");
            tab.click("Save");
            tab.shows("#facts", "version 2");
            assertEquals("b: 2\r\na: 1\r\n", server.rpc().get("app"));
            assertEquals(List.of(), tab.leave());
        }
    }

    /// Causes two warnings: some quotas are nearly full, and their sum is near that of the store.
    private static void fillQuotas(ProcessMember server) throws IOException {
        var script = new StringBuilder();
        Map.of("/a/", 0, "/b/", 9, "/c/", 10).forEach((prefix, keyCount) -> {
            IntStream.range(0, keyCount).forEach(i -> server.rpc().put(prefix + i, ""));
            script.append("quota set ").append(prefix).append(" --keys 10 --bytes 600MiB\n");
        });
        LinkedImage.BUILT.kvsh().withInput(script.toString())
                .succeed("--endpoints", server.clientUrl());
    }

    private static String middleOfMeter(Tab tab, String prefix) throws IOException {
        var picture = ImageIO.read(new ByteArrayInputStream(
                tab.page().locator("#quotas tr:has-text('" + prefix + "') meter").screenshot()));
        return "%06x".formatted(
                picture.getRGB(picture.getWidth() / 2, picture.getHeight() / 2) & 0xffffff);
    }
}
