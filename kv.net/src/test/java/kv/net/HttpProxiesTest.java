package kv.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpProxiesTest {

    private static boolean proxied(String exceptions, String url) {
        return new HttpProxies(Map.of("HTTP_PROXY", "p:1", "no_proxy", exceptions))
                .forHttp(Url.parse(url)).isPresent();
    }

    @Test
    void aListenerOfThisProcessIsReachedWithoutAProxy() {
        var proxies = new HttpProxies(Map.of("HTTPS_PROXY", "p:1"));
        Url own = Url.parse("https://192.0.2.1:2379");
        Runnable end = proxies.addOwnListener(own);
        assertFalse(proxies.forGrpc(own).isPresent());
        assertTrue(proxies.forGrpc(Url.parse("https://192.0.2.1:2380")).isPresent());
        end.run();
        assertTrue(proxies.forGrpc(own).isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''               | http://a.test        | true
            ''               | http://localhost:1   | false
            ''               | http://127.0.0.2:1   | false
            ''               | http://[::1]:1       | false
            ''               | unix://a:1           | false
            *                | http://192.0.2.1     | false
            'x, A.test'      | http://a.TEST:1      | false
            a.test           | http://b.a.test      | false
            a.test           | http://ba.test       | true
            .a.test          | http://a.test        | true
            *.a.test         | http://b.a.test      | false
            a.test:80        | http://a.test        | false
            a.test:81        | http://a.test        | true
            :80              | http://a.test.       | true
            192.0.2.1        | http://192.0.2.1:1   | false
            2.1              | http://192.0.2.1:1   | true
            192.0.2.0/25     | http://192.0.2.127:1 | false
            192.0.2.0/25     | http://192.0.2.128:1 | true
            2001:db8::/32    | http://[2001:db8::1] | false
            ::/0             | http://192.0.2.1     | true
            [2001:db8::1]:80 | http://[2001:db8::1] | false
            2001:db8:0::1    | http://[2001:db8::1] | false
            """)
    void makesTheExceptionsOfGo(String exceptions, String url, boolean proxied) {
        assertEquals(proxied, proxied(exceptions, url));
    }

    @Test
    void choosesByTheScheme() {
        var proxies = new HttpProxies(Map.of("HTTP_PROXY", "http://plain", "http_proxy", "lower",
                "HTTPS_PROXY", "", "https_proxy", "u:p@secure:1"));
        Url plain = Url.parse("http://a.test");
        assertEquals(Optional.of("plain"), proxies.forHttp(plain).map(Url::host));
        assertEquals(Optional.of("secure"), proxies.forGrpc(plain).map(Url::host));
        assertEquals(proxies.forGrpc(plain), proxies.forHttp(Url.parse("https://a.test")));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            plain, secure,     '',      https://a.test,      secure
            plain, secure,     '',      http://a.test,       plain
            plain, '',         '',      https://a.test,      plain
            plain, socks5://s, '',      https://a.test,      plain
            '',    socks5://s, '',      https://a.test,      s
            '',    secure,     '',      http://a.test,       none
            plain, secure,     test,    https://a.test,      none
            plain, secure,     x|192.*, https://192.0.2.1,   none
            plain, secure,     (|1.2.*, https://192.0.2.1,   secure
            plain, secure,     '',      http://169.254.1.1,  none
            plain, secure,     '',      https://[fe80::1]:1, none
            """)
    void choosesForS3(String http, String https, String exceptions, String url, String expected) {
        var proxies = new HttpProxies(
                Map.of("HTTP_PROXY", http, "HTTPS_PROXY", https, "NO_PROXY", exceptions));
        assertEquals(expected, proxies.forS3(Url.parse(url)).map(Url::host).orElse("none"));
    }

    @ParameterizedTest
    @CsvSource({"http://a, HTTP_PROXY", "https://a, HTTPS_PROXY"})
    void namesTheVariableButNotThePassword(String url, String variable) {
        var proxies = new HttpProxies(Map.of("HTTP_PROXY", "u:s@p:1", "HTTPS_PROXY", "u:s@p:1"));
        Url target = Url.parse(url);
        assertEquals("check the proxy p:1 in " + variable + ", or list a in NO_PROXY",
                proxies.advice(proxies.forHttp(target).orElseThrow(), target));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://ann:top#secret@p:1", "ann:12/secret@p:1", "ann:secret%@p:1",
        "ann:a@secret#b@p:1", "http://"})
    void warnsOnceOfAnInvalidProxyWithoutItsValue(String value) {
        getClass().getModule()
                .addReads(ModuleLayer.boot().findModule("java.logging").orElseThrow());
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger(HttpProxies.class.getName());
        logger.setFilter(record -> !warnings.add(record.getMessage()));
        try {
            var proxies = new HttpProxies(Map.of("HTTP_PROXY", "p:1", "HTTPS_PROXY", value));
            assertEquals(Optional.empty(), proxies.forHttp(Url.parse("https://a.test")));
        } finally {
            logger.setFilter(null);
        }
        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().startsWith("HTTPS_PROXY is ignored"));
        assertFalse(warnings.getFirst().contains("secret"));
    }

    @Test
    void takesNoExceptionForARegularExpression() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var entry = new StringBuilder("x");
            random.ints(8, 0, 8).forEach(at -> entry.append("*\\EQ([.?".charAt(at)));
            var proxies = new HttpProxies(Map.of("HTTP_PROXY", "p", "NO_PROXY", entry.toString()));
            assertTrue(proxies.forS3(Url.parse("http://a.test")).isPresent(), entry::toString);
        }
    }

    @Test
    void refusesOtherKindsOfProxies() {
        assertThrows(IllegalArgumentException.class,
                () -> HttpProxies.address(Url.parse("socks5://p:1")));
    }

    @Test
    void ignoresMalformedExceptions() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var entry = new StringBuilder();
            random.ints(8, 0, 9).forEach(at -> entry.append("19.:/[]%a".charAt(at)));
            assertTrue(proxied(entry.toString(), "http://192.0.2.1"), entry::toString);
        }
    }
}
