package kv.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.member.config.ServerConfig;
import kv.server.flags.Flags;
import org.junit.jupiter.api.Test;

/// Compares with etcd's results, which were recorded on a machine with the address 192.0.2.10.
class AdvertisedHostTest {

    private static final List<URI> PEER = List.of(URI.create("http://192.0.2.10:2380"));

    private static ServerConfig config(String... arguments) {
        return ((Flags.Request.Run) Flags.read(List.of(arguments), Map.of())).config();
    }

    private static ServerConfig updated(String... arguments) {
        return AdvertisedHost.update(config(arguments), () -> Optional.of("192.0.2.10"));
    }

    @Test
    void replacesLocalhostIfAllAddressesAreListenedOn() {
        ServerConfig config = updated("--name", "m1", "--listen-peer-urls", "http://0.0.0.0:2380",
                "--listen-client-urls", "http://0.0.0.0:2379",
                "--advertise-client-urls", "http://localhost:2379");
        assertEquals(PEER, config.cluster().advertisePeer());
        assertEquals(Map.of("m1", PEER), config.cluster().initial());
        assertEquals(List.of(URI.create("http://192.0.2.10:2379")),
                config.cluster().advertiseClient());
    }

    @Test
    void keepsOtherAddressesWithoutLookingForTheOwnOne() {
        for (String url : List.of("http://[::]:2380", "http://127.0.0.1:2380")) {
            ServerConfig config = config("--name", "m1", "--listen-peer-urls", url);
            assertSame(config, AdvertisedHost.update(config, () -> {
                throw new AssertionError("not needed");
            }));
        }
    }
}
