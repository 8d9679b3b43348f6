package kv.bench.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.client.call.Caller;

/// Connections to a server or cluster, each with its own session. Thread-safe.
public final class Clients implements AutoCloseable {

    /// Timeout for connecting. It is long, because the server may be under load.
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration KEEP_ALIVE = Duration.ofMinutes(1);

    private final List<ClientSession> sessions = new ArrayList<>();
    private final List<KvService> services = new ArrayList<>();

    private Clients() {
    }

    /// Opens `connections` connections.
    ///
    /// @throws IllegalStateException if the server does not respond
    public static Clients connect(String endpoint, int connections) {
        return connect(List.of(endpoint), connections);
    }

    /// Opens `connections` connections, distributed over the endpoints.
    ///
    /// @throws IllegalStateException if an endpoint does not respond
    public static Clients connect(List<String> endpoints, int connections) {
        return connect(endpoints, connections, ClientTls.NONE);
    }

    /// Opens `connections` connections with these TLS settings, distributed over the endpoints.
    ///
    /// @throws IllegalStateException if an endpoint does not respond
    public static Clients connect(List<String> endpoints, int connections, ClientTls tls) {
        ClientProvider provider = ServiceLoader.load(ClientProvider.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no client library on the class"
                        + " path"));
        Clients clients = new Clients();
        for (int i = 0; i < connections; i++) {
            String endpoint = endpoints.get(i % endpoints.size());
            ClientOptions options = new ClientOptions(
                    List.of(endpoint), DIAL_TIMEOUT, KEEP_ALIVE, KEEP_ALIVE, Integer.MAX_VALUE,
                    tls);
            ClientSession session = provider.connect(options);
            clients.sessions.add(session);
            if (!session.awaitConnected()) {
                clients.close();
                throw new IllegalStateException("no server at " + endpoint);
            }
            clients.services.add(session.services().find(KvService.class).orElseThrow());
        }
        return clients;
    }

    /// Adds this metadata to all later requests to the KV service.
    public void sign(Map<String, String> metadata) {
        services.replaceAll(service -> new SignedKv(service, metadata));
    }

    /// Returns a service of the first connection.
    public <S> S first(Class<S> type) {
        return sessions.getFirst().services().find(type).orElseThrow();
    }

    /// Returns a caller for a connection. The connection is selected by `number` modulo the number
    /// of connections.
    public Caller caller(int number) {
        return new Caller(sessions.get(number % sessions.size()).services(), ClientCall::unlimited);
    }

    /// Returns the lease service of a connection. The connection is selected by `number` modulo the
    /// number of connections.
    public LeaseService leases(int number) {
        return sessions.get(number % sessions.size()).services()
                .find(LeaseService.class).orElseThrow();
    }

    /// Returns the watch service of the connection that [#caller] selects.
    public WatchService watches(int number) {
        return caller(number).services().find(WatchService.class).orElseThrow();
    }

    /// Returns the KV service of a connection. The connection is selected by `number` modulo the
    /// number of connections.
    public KvService kv(int number) {
        return services.get(number % services.size());
    }

    @Override
    public void close() {
        sessions.forEach(ClientSession::close);
    }
}
