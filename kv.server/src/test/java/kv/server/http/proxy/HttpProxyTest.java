package kv.server.http.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.cluster.peer.Network;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.loop.Clock;
import kv.server.flags.Flags;
import kv.transport.forward.HttpForwarder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpProxyTest {

    /// As in etcd, `--proxy-dial-timeout 0` turns the timeout off.
    @Test
    void startsWithoutTimeouts(@TempDir Path directory) throws Exception {
        var run = (Flags.Request.Run) Flags.read(List.of("--proxy=on", "--proxy-dial-timeout=0",
                "--proxy-read-timeout=0"), Map.of(), (config, unused) -> false);
        try (HttpProxy proxy = HttpProxy.open(run.config(), directory, List::of,
                new RemoteCluster(Network.NONE, 1_000), new HttpForwarder(null),
                MetricRegistry.none())) {
            assertEquals(2, proxy.handlers().size());
        }
    }

    @Test
    void withTlsItAvoidsUrlsWithoutIfThereAreOthers() {
        URI plain = URI.create("http://a:2379");
        URI secure = URI.create("https://a:2379");
        var withTls = new Endpoints(Clock.SYSTEM, 0, true);
        withTls.replace(List.of(plain, secure));
        assertEquals(List.of(secure), withTls.available());
        withTls.replace(List.of(plain));
        assertEquals(List.of(plain), withTls.available());

        var without = new Endpoints(Clock.SYSTEM, 0, false);
        without.replace(List.of(plain, secure));
        assertEquals(2, without.available().size());
    }

    @Test
    void forwardsThePeersAddressWithoutPortAndBrackets() {
        assertEquals("127.0.0.1", ForwardingHandler.address("127.0.0.1:41022"));
        assertEquals("::1", ForwardingHandler.address("[::1]:41022"));
    }
}
