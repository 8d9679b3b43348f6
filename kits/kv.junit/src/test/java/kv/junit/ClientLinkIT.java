package kv.junit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
class ClientLinkIT {

    private static final String REQUEST = "GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";

    @Test
    void aStallDelaysACutClosesAndALeaseEnds() throws IOException {
        ClientLink link;
        try (KvdCluster cluster = KvdCluster.builder().rootPassword("x").build().start()) {
            link = cluster.newLink();
            var direct = new JsonGatewayClient(cluster, cluster.leader()).logIn("root", "x");
            link.stall();
            try (Socket socket = connect(link)) {
                socket.getOutputStream().write(REQUEST.getBytes(US_ASCII));
                socket.setSoTimeout(200);
                assertThrows(SocketTimeoutException.class, socket.getInputStream()::read);
                direct.post("lease/grant", "{'ID':7,'TTL':600}");
                link.heal();
                socket.setSoTimeout(0);
                assertEquals('H', socket.getInputStream().read());
            }
            try (Socket open = connect(link)) {
                link.cut();
                assertEquals(-1, open.getInputStream().read());
            }
            try (Socket later = connect(link)) {
                assertEquals(-1, later.getInputStream().read());
            }
            cluster.endLease(7);
            assertTrue(direct.post("lease/timetolive", "{'ID':7}").contains("'TTL':'-1'"));
            assertThrows(IllegalArgumentException.class, () -> cluster.endLease(7));
        }
        assertThrows(ConnectException.class, () -> connect(link));
        assertThrows(IllegalArgumentException.class,
                () -> ClientLink.to(List.of(URI.create("unix://socket"))));
    }

    private static Socket connect(ClientLink link) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), link.clientUrls().getFirst().getPort());
    }
}
