package kv.server.http.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.ProcessConfig;
import kv.member.peer.Network;
import kv.member.peer.RemoteCluster;
import kv.transport.forward.Forwarder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpProxyTest {

    /// As in etcd, `--proxy-dial-timeout 0` turns the timeout off.
    @Test
    void startsWithoutTimeouts(@TempDir Path directory) throws Exception {
        var config = new ProcessConfig.Proxy(
                ProcessConfig.ProxyMode.ON, false, 5_000, 30_000, 0, 0);
        try (HttpProxy proxy = HttpProxy.open(config, directory, List::of,
                new RemoteCluster(Network.NONE, 1_000), new Forwarder(null),
                MetricRegistry.none())) {
            assertEquals(2, proxy.handlers().size());
        }
    }

    @Test
    void forwardsThePeersAddressWithoutPortAndBrackets() {
        assertEquals("127.0.0.1", ForwardingHandler.address("127.0.0.1:41022"));
        assertEquals("::1", ForwardingHandler.address("[::1]:41022"));
    }
}
