package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.Stream;
import kv.transport.netty.Transports;
import org.junit.jupiter.api.Test;

class MemberEndpointTest {

    private static String parts(String text, boolean certificates) {
        MemberEndpoint endpoint = MemberEndpoint.parse(text, certificates, Transports.SOCKETS);
        return endpoint.socket().map(socket -> socket.getPath() + " ").orElse("")
                + endpoint.authority() + (endpoint.url().secure() ? " TLS" : "");
    }

    @Test
    void readsTheFormsOfEtcdsClient() {
        assertEquals("a_b:1", parts("a_b:1", false));
        assertEquals("localhost:1", parts(":1", false));
        assertEquals("a:1", parts("http://u:p@a:1", false));
        assertEquals("10.0.0.1:1", parts("[10.0.0.1]:1", false));
        assertEquals("a_b:1 TLS", parts("a_b:1", true));
        assertEquals("[fe80::1]:1", parts("http://[fe80::1%25lo]:1", true));
        assertEquals("/run/kvd.sock kvd.sock", parts("unix:///run/kvd.sock", false));
        assertEquals("/run/a b localhost TLS", parts("unix:/run/a b", true));
        assertEquals("localhost:1 localhost:1 TLS", parts("unixs://localhost:1", false));
    }

    @Test
    void refusesOtherForms() {
        Stream.of("a", "a:70000", "ftp://a:1", "http://u@a", "unix://", ":", "a:1,unix://s")
                .forEach(text -> assertThrows(IllegalArgumentException.class,
                        () -> MemberEndpoint.parseAll(
                                List.of(text.split(",")), false, Transports.SOCKETS),
                        text));
    }
}
