package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.PlaywrightException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A user with rights on one prefix visits every page, with TLS and a client certificate.
@Tag("long")
@Timeout(300)
class PrefixUserIT {

    private static final String REFUSAL = "Your user may not do this";

    /// What to open for each page, and a text that shows that it has loaded.
    private static final Map<String, Visit> PAGES = Map.ofEntries(
            page("./", "", "#members", "leader"),
            page("members", "", "#members", "leader"),
            page("keys", "", "#names", "/ann/"),
            page("history", "#/ann/", "#steps", "/ann/own"),
            page("space", "", "#summary", "Of the keys that you may read: 3 keys"),
            page("transactions", "", "#if", "Key"),
            page("watch", "?key=/ann/own", "#state", "Watching /ann/own"),
            page("leases", "", "#leases", "/ann/shared"),
            page("locks", "", "#locks", "/ann/lock"),
            page("maintenance", "", "main", "default"),
            page("advice", "", "#summary", "rules checked"),
            page("events", "", "#fault", REFUSAL),
            page("clients", "", "#fault", REFUSAL),
            page("access", "", "#fault", REFUSAL),
            page("audit", "", "#fault", REFUSAL),
            page("plugins", "", "#fault", REFUSAL),
            page("manual/docs/README.md", "", "main", "kvd"));

    private Tab tab;
    private URI console;

    private record Visit(String suffix, String selector, String text) {
    }

    private static Map.Entry<String, Visit> page(
            String path, String suffix, String selector, String text) {
        return Map.entry(path, new Visit(suffix, selector, text));
    }

    @Test
    void seesItsPartOfEveryPage(@TempDir Path folder) throws IOException, GeneralSecurityException {
        var own = PemCertificate.selfSigned(folder.resolve("member.pem"), "/CN=member");
        try (var member = ProcessMember.kvd(folder.resolve("data")).withTls(own).start(
                        "--listen-admin-urls=https://127.0.0.1:0", "--bcrypt-cost=4",
                        "--admin-trusted-ca-file", own.file());
                var http = HttpClient.newBuilder().sslContext(own.sslContext()).build();
                var browser = new Browser()) {
            console = member.consoleUrl().resolve("/");
            addTwoUsersKeys(new ConsoleClient(http, console, ""), member.clientUrl());
            Tab stranger = browser.tab();
            assertThrows(PlaywrightException.class, () -> stranger.open(console));

            tab = browser.tab(console, own);
            tab.open(console);
            tab.fill("dialog [name=username]", "ann");
            tab.enter("dialog [name=password]", "ann-password");
            tab.shows("#user", "ann");
            visitAllPages();
            seesItsLeases();
            String locks = LinkedImage.BUILT.kvsh().succeed("--endpoints", member.clientUrl(),
                    "--cacert", own.file(), "--user=ann:ann-password", "locks");
            assertEquals(List.of("/ann/lock"),
                    locks.lines().filter(line -> line.startsWith("/")).toList());
        }
    }

    private static void addTwoUsersKeys(ConsoleClient guest, URI member) {
        putWithOneLease(guest, member, "/ann/own");
        putWithOneLease(guest, member, "/bob/own");
        putWithOneLease(guest, member, "/ann/shared", "/bob/shared");
        for (String lock : List.of("/ann/lock/", "/bob/lock/")) {
            putWithOneLease(guest, member, lock + "%s");
        }
        guest.addReader("ann", "/ann/");
        guest.enableUsers();
    }

    /// @param keys `%s` stands for the lease's ID
    private static void putWithOneLease(ConsoleClient guest, URI member, String... keys) {
        String lease = guest.change("leases/grant", "{'seconds':900}").get("id").getAsString();
        for (String key : keys) {
            guest.putLeased(member, key.formatted(lease), "", Long.parseUnsignedLong(lease, 16));
        }
    }

    private void visitAllPages() {
        Set<String> offered = new TreeSet<>();
        at("nav a").all().forEach(link -> offered.add(link.getAttribute("href")));
        assertEquals(new TreeSet<>(PAGES.keySet()), offered);
        PAGES.forEach((path, visit) -> {
            tab.open(console.resolve(path + visit.suffix()));
            tab.shows(visit.selector(), visit.text());
            boolean refused = visit.text().equals(REFUSAL);
            assertEquals(refused, at("#fault").isVisible(), path);
            if (!path.startsWith("manual")) {
                assertEquals(refused, at("nav [aria-current]").isHidden(), path);
            }
            assertFalse(tab.page().innerText("body").contains("/bob/"), path);
            assertEquals(List.of(), tab.leave().stream().filter(problem ->
                    !problem.contains("401") && !(refused && problem.contains("403"))).toList(),
                    path);
        });
    }

    private void seesItsLeases() {
        tab.open(console.resolve("leases"));
        assertThat(at("#leases tbody tr")).hasCount(3);
        tab.shows("#leases tr:has-text('/ann/shared')", "has keys that you may not read");
        tab.shows("#leases tr:has-text('/ann/shared') [data-label=Lasts]", "15 min");
        tab.shows("#more", "Only the leases of keys that you may read");
        tab.assertAdapts();
        assertEquals(List.of(), tab.leave());
    }

    private Locator at(String selector) {
        return tab.page().locator(selector);
    }
}
