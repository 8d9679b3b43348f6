package kv.integration.site;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.harness.Await;
import kv.harness.ExternalCommand;

/// Two sites in a test's own network namespace, and a load balancer for applications. Members
/// reach the other site through an HTTP proxy that delays each byte, because not every kernel has
/// netem. The link loses no packets, and has no limit on its bandwidth.
final class SiteNetwork implements AutoCloseable {

    static final String BALANCER = "10.2.0.1";
    static final int CLIENT_PORT = 2379;
    static final long ROUND_TRIP_MS = 100;

    private final ServerSocket proxy;
    private final ServerSocket balancer;
    private volatile String balancedHost = host("m1");
    private volatile boolean cut;

    SiteNetwork() throws IOException {
        ExternalCommand.of("ip", "address", "add", "10.255.0.1/8", "dev", "lo").succeed();
        proxy = new ServerSocket(0);
        balancer = new ServerSocket(CLIENT_PORT, 1_000, InetAddress.getByName(BALANCER));
        Thread.startVirtualThread(() -> accept(proxy, this::tunnel));
        Thread.startVirtualThread(() -> accept(balancer, this::balance));
    }

    /// The address of a member: `m1` to `m3` are at the first site, `s1` to `s3` at the second.
    static String host(String member) {
        return subnet(member) + member.substring(1);
    }

    private static String subnet(String member) {
        return member.startsWith("m") ? "10.0.0." : "10.1.0.";
    }

    /// A member reaches the proxy at the member's own address. The proxy then connects from that
    /// address, which the peer compares with the certificate.
    Map<String, String> environment(String member) {
        return Map.of("HTTPS_PROXY", "http://" + host(member) + ":" + proxy.getLocalPort(),
                "NO_PROXY", subnet(member) + "0/24");
    }

    /// Sends the applications' new connections to this member.
    void switchTo(String member) {
        balancedHost = host(member);
    }

    /// A link that is cut drops all bytes silently.
    void setCut(boolean isCut) {
        cut = isCut;
    }

    private static void accept(ServerSocket listener, Consumer<Socket> handler) {
        try {
            while (!listener.isClosed()) {
                Socket caller = listener.accept();
                Thread.startVirtualThread(() -> handler.accept(caller));
            }
        } catch (IOException _) {
            // The listener is closed.
        }
    }

    private void balance(Socket caller) {
        try (caller; var member = new Socket(balancedHost, CLIENT_PORT)) {
            Thread.startVirtualThread(() -> forward(member, caller, 0));
            forward(caller, member, 0);
        } catch (IOException _) {
            // The member is down.
        }
    }

    private void tunnel(Socket caller) {
        try (caller; Socket member = connectAsRequested(caller)) {
            caller.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            Thread.startVirtualThread(() -> forward(member, caller, ROUND_TRIP_MS / 2));
            forward(caller, member, ROUND_TRIP_MS / 2);
        } catch (IOException _) {
            // The member is down.
        }
    }

    private static Socket connectAsRequested(Socket caller) throws IOException {
        var request = new StringBuilder();
        while (request.indexOf("\r\n\r\n") < 0) {
            int next = caller.getInputStream().read();
            if (next < 0) {
                throw new IOException("the CONNECT request is incomplete");
            }
            request.append((char) next);
        }
        URI target = URI.create("//" + request.toString().split(" ")[1]);
        return new Socket(target.getHost(), target.getPort(), caller.getLocalAddress(), 0);
    }

    private void forward(Socket from, Socket to, long delayMs) {
        try (to; ExecutorService queue =
                Executors.newSingleThreadExecutor(Thread.ofVirtual().factory())) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[16 << 10];
            InputStream input = from.getInputStream();
            for (int read = input.read(buffer); read >= 0; read = input.read(buffer)) {
                byte[] piece = Arrays.copyOf(buffer, read);
                long dueMs = nowMs() + delayMs;
                if (delayMs == 0 || !cut) {
                    queue.execute(() -> deliver(piece, dueMs, to));
                }
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    private static void deliver(byte[] piece, long dueMs, Socket to) {
        Await.pause(dueMs - nowMs());
        try {
            to.getOutputStream().write(piece);
        } catch (IOException _) {
            // The thread that reads this socket notices its end too.
        }
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        balancer.close();
    }
}
