package kv.member.cluster.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.member.loop.Clock;
import kv.net.IpAddresses;
import org.junit.jupiter.api.Test;

class HostAddressesTest {

    private final List<Long> pauses = new ArrayList<>();
    private int unknown;

    private final Clock clock = new Clock() {
        @Override
        public long nowNs() {
            return 0;
        }

        @Override
        public long unixMs() {
            return 0;
        }

        @Override
        public void delay(long delayMs) {
            pauses.add(delayMs);
        }
    };

    /// Resolves `m1.test` to 10.0.0.1, and addresses to themselves.
    private final HostAddresses hosts = new HostAddresses(host -> {
        if (unknown-- > 0) {
            throw new UnknownHostException(host);
        }
        return List.of(IpAddresses.literal(host.equals("m1.test") ? "10.0.0.1" : host));
    }, clock);

    private boolean same(String one, String other) throws UnknownHostException {
        return hosts.same(urls(one), urls(other));
    }

    private static List<URI> urls(String text) {
        return Stream.of(text.split(",")).map(URI::create).toList();
    }

    @Test
    void comparesNamesWithAddresses() throws UnknownHostException {
        assertTrue(same("http://m1.test:1,http://10.0.0.2:1",
                "http://10.0.0.2:1,http://10.0.0.1:1"));
        assertFalse(same("http://m1.test:1", "http://10.0.0.2:1"));
        assertFalse(same("http://m1.test:1", "http://10.0.0.1:2"));
        assertFalse(same("http://m1.test:1", "https://10.0.0.1:1"));
        assertFalse(same("http://m1.test:1", "http://10.0.0.1:1,http://m1.test:1"));
    }

    @Test
    void doesNotResolveLocalhost() throws UnknownHostException {
        assertFalse(same("http://localhost:1", "http://127.0.0.1:1"));
    }

    @Test
    void waitsForANameThatIsStillUnknown() throws UnknownHostException {
        unknown = 2;
        assertTrue(same("http://m1.test:1", "http://10.0.0.1:1"));
        assertEquals(List.of(1_000L, 1_000L), pauses);
        unknown = 100;
        assertThrows(UnknownHostException.class,
                () -> same("http://m1.test:1", "http://10.0.0.1:1"));
    }
}
