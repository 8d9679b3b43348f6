package kv.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UrlTest {

    private static final String MUTATION_CHARS = ":/@[]%?# _.0129af\\\"<|\n\u00fc";

    /// Each line has a text, and its parts or the error as `url.Parse` of Go 1.26.8 gave them.
    private static List<String[]> recorded() throws IOException {
        try (InputStream in = UrlTest.class.getResourceAsStream("go-1.26-urls.tsv")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .map(line -> line.split("\t", 2)).toList();
        }
    }

    private static String parseResult(String text) {
        try {
            Url url = Url.parse(text);
            String port = url.hasPortColon() ? url.authority().replaceFirst(".*:", "") : "";
            return String.join("\t", url.scheme(), url.user().orElse("-"), url.authority(),
                    url.host(), port, url.path(), ".");
        } catch (IllegalArgumentException e) {
            // Go explains what is wrong with an IPv6 address; kvd does not.
            return "refused\t" + e.getMessage().replaceFirst("^parse \"(\\\\.|[^\"\\\\])*\": ", "")
                    .replaceFirst("^(invalid host): .*", "$1");
        }
    }

    @Test
    void agreesWithGo() throws IOException {
        List<String[]> lines = recorded();
        assertTrue(lines.size() > 500);
        lines.forEach(line -> assertEquals(line[1], parseResult(line[0]), line[0]));
    }

    @Test
    void refusesDamagedUrlsOrKeepsTheirPartsInAUri() throws IOException {
        var random = new Random(1);
        List<String[]> lines = recorded();
        int converted = 0;
        for (int i = 0; i < 10_000; i++) {
            var text = new StringBuilder(lines.get(random.nextInt(lines.size()))[0]);
            text.insert(random.nextInt(text.length() + 1),
                    MUTATION_CHARS.charAt(random.nextInt(MUTATION_CHARS.length())));
            URI carried;
            try {
                carried = Url.parse(text.toString()).toUri();
            } catch (IllegalArgumentException e) {
                assertTrue(e.getMessage().startsWith("parse \""), e.getMessage());
                continue;
            }
            assertEquals(parseResult(text.toString()), parseResult(carried.toString()),
                    text.toString());
            converted++;
        }
        assertTrue(converted > 1_000);
    }

    @Test
    void findsWhereToConnect() {
        assertEquals(new HostPort("kv_1", 2380), Url.parse("http://kv_1:2380").address());
        assertEquals(new HostPort("kv-1.example", 80), Url.parse("http://kv-1.example").address());
        assertEquals(new HostPort("::1", 2380), Url.parse("http://[::1]:2380").address());
        assertEquals(new HostPort("::1", 80), Url.parse("http://[::1]").address());
        assertEquals(new HostPort("a", 443), Url.parse("https://a:").address());
        assertEquals(Integer.MAX_VALUE, Url.parse("http://a:99999999999").port());
    }

    @Test
    void keepsTheZoneOfAnAddress() {
        String host = Url.of(Url.parse("http://[fe80::1%257]:1").toUri()).host();
        assertEquals(7, ((Inet6Address) IpAddresses.parse(host).orElseThrow()).getScopeId());
    }

    @Test
    void takesNoShortOrOctalFormForAnAddress() {
        Stream.of("127.1", "1", "010.0.0.1", "[::1]", "1.2.3.4%lo", "::1%", "")
                .forEach(text -> assertEquals(Optional.empty(), IpAddresses.parse(text), text));
        assertFalse(Url.parse("http://127.example:1").isLoopback());
    }
}
