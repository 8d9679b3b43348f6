package kv.admin.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The race in which Jetty's HTTP connection hangs in `close` cannot be forced. So this test checks
/// that the stop ends a connection without that method.
@Timeout(60)
class ConsoleConnectorTest {

    private final CountDownLatch opened = new CountDownLatch(1);
    private final AtomicBoolean closeWasCalled = new AtomicBoolean();

    @Test
    void stopClosesTheSocketButDoesNotCallCloseOnItsConnection() throws Exception {
        Port port = Port.bind(URI.create("http://127.0.0.1:0"), Optional.empty());
        var server = new Server();
        ServerConnector connector = port.connector(server, new HttpConfiguration());
        connector.setConnectionFactories(List.of(new ObservedConnectionFactory()));
        server.addConnector(connector);
        server.start();
        try (var browser = new Socket(port.address().getHost(), port.address().getPort())) {
            opened.await();
            server.stop();
            assertEquals(-1, browser.getInputStream().read());
        } finally {
            server.stop();
        }
        assertFalse(closeWasCalled.get());
    }

    @Test
    void aHandshakeThatTheBrowserHasCutIsNoRefusal() {
        assertFalse(Port.Rejections.isRefusal(
                new SSLHandshakeException("Broken pipe", new IOException("Broken pipe"))));
        assertTrue(Port.Rejections.isRefusal(new SSLHandshakeException("no cipher suites")));
    }

    private final class ObservedConnectionFactory extends AbstractConnectionFactory {

        ObservedConnectionFactory() {
            super("HTTP/1.1");
        }

        @Override
        public Connection newConnection(Connector connector, EndPoint socket) {
            return new ObservedConnection(connector, socket);
        }
    }

    private final class ObservedConnection extends AbstractConnection {

        ObservedConnection(Connector connector, EndPoint socket) {
            super(socket, connector.getExecutor());
        }

        @Override
        public void onOpen() {
            opened.countDown();
        }

        @Override
        public void onFillable() {
            // The browser sends nothing.
        }

        @Override
        public void close() {
            closeWasCalled.set(true);
            super.close();
        }
    }
}
