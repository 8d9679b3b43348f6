package kv.admin.web;

import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/// A connector that closes its sockets when it stops, instead of its HTTP connections.
///
/// Jetty 12.1 closes an HTTP connection by cancelling its current write, and waits forever if
/// that write fails at the same moment. That can happen when a browser has left a page with live
/// data, and the member would then never stop. Closing a socket fails its write without waiting.
final class ConsoleConnector extends ServerConnector {

    private static final int ACCEPTORS = 1;
    private static final int SELECTORS = 1;

    ConsoleConnector(Server server, ConnectionFactory... protocols) {
        super(server, ACCEPTORS, SELECTORS, protocols);
    }

    @Override
    protected void doStop() throws Exception {
        close(); // accept no more connections
        // A selector runs its updates in order, so this one runs before those of Jetty's stop.
        getSelectorManager().getBeans(ManagedSelector.class)
                .forEach(selector -> selector.submit(ConsoleConnector::closeSockets));
        super.doStop();
    }

    private static void closeSockets(Selector selector) {
        for (SelectionKey key : selector.keys()) {
            if (key.attachment() instanceof EndPoint socket) {
                socket.close();
                // The key stays in the set for now, and Jetty would find the connection through it.
                key.attach(null);
            }
        }
    }
}
