package kv.bench.calls;

import io.grpc.Metadata;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import kv.api.service.AuthService;
import kv.bench.contest.CallTarget;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.secure.Users;

/// Starts a server or proxy for a turn, brings it into the state that each load needs, and measures
/// the loads. Used by one thread.
record ServerTrials(Inputs inputs, LoadMeter meter) {

    private static final Set<String> GATEWAY_LOADS = Set.of("grpc/get-200B", "grpc/list-1000x4KB",
            "grpc/put-200B", "grpc/put-100KB", "http/new-connection");
    /// Renewals are missing, because etcd's proxy does not answer a repeated one at once.
    private static final Set<String> GRPC_PROXY_LOADS = Set.of("grpc/get-200B",
            "grpc/list-10000x200B", "grpc/list-1000x4KB", "grpc/catch-up-10000x200B",
            "grpc/put-200B", "grpc/swap-4KB", "grpc/put-watched-by-100", "grpc/put-100KB");

    /// The loads of a member, in the order of their stages.
    List<Load> memberLoads() {
        var grpc = new GrpcLoads(inputs);
        return Stream.of(grpc.all(), new ServiceLoads(inputs).all(), new HttpLoads(inputs).all(),
                grpc.writesOfStored()).flatMap(loads -> loads)
                .sorted(Comparator.comparing(Load::stage)).toList();
    }

    List<Load> proxyLoads() {
        return Stream.concat(
                memberLoads().stream().filter(load -> GRPC_PROXY_LOADS.contains(load.name()))
                        .map(load -> load.through("grpc-proxy", CallTarget.GRPC_PROXY)),
                memberLoads().stream().filter(load -> GATEWAY_LOADS.contains(load.name()))
                        .map(load -> load.through("gateway", CallTarget.GATEWAY))).toList();
    }

    void measureMember(List<Load> loads, Contest.Turn turn)
            throws IOException, InterruptedException {
        var failures = new RowFailures(turn);
        try (ServerProcess server = process(turn.binary(), turn, "member");
                var connections = Connections.open(server.endpoint())) {
            server.start();
            var filler = new Filler(new Client(connections), inputs);
            filler.fill();
            Load.Stage stage = Load.Stage.CACHED;
            for (Load load : loads) {
                if (load.stage() != stage && load.stage() == Load.Stage.STORED) {
                    filler.put(inputs.random(), 0);
                } else if (load.stage() != stage && load.stage() == Load.Stage.AUTHENTICATING) {
                    enableUsers(connections);
                }
                stage = load.stage();
                failures.attempt(load.name(), () -> meter.measure(load, server, connections, turn));
            }
        }
        failures.endTurn();
    }

    /// @param binary the server, which for the peer is another program than that of the turn
    void measureV2(List<Load> loads, String binary, Contest.Turn turn)
            throws IOException, InterruptedException {
        var failures = new RowFailures(turn);
        try (ServerProcess server = process(binary, turn, "member");
                var connections = Connections.open(server.endpoint())) {
            server.addFlags("--enable-v2");
            server.start();
            new V2Loads(inputs).fill(new Client(connections));
            for (Load load : loads) {
                failures.attempt(load.name(), () -> meter.measure(load, server, connections, turn));
            }
        }
        failures.endTurn();
    }

    /// @param backend the program of the server behind the proxies, which is the same in all turns
    void measureProxies(List<Load> loads, String backend, Contest.Turn turn)
            throws IOException, InterruptedException {
        var failures = new RowFailures(turn);
        try (ServerProcess server = process(backend, turn, "member");
                var direct = Connections.open(server.endpoint())) {
            server.start();
            new Filler(new Client(direct), inputs).fill();
            for (String kind : loads.stream().map(Load::group).distinct().toList()) {
                try (ServerProcess proxy = process(turn.binary(), turn, kind);
                        var connections = Connections.open(proxy.endpoint())) {
                    proxy.startProxy(kind, server);
                    measureGroup(loads, kind, failures,
                            load -> () -> meter.measure(load, proxy, connections, turn));
                }
            }
        }
        failures.endTurn();
    }

    private static void measureGroup(List<Load> loads, String group, RowFailures failures,
            Function<Load, RowFailures.Row> rows) throws InterruptedException {
        for (Load load : loads.stream().filter(one -> one.group().equals(group)).toList()) {
            failures.attempt(load.name(), rows.apply(load));
        }
    }

    static ServerProcess process(String binary, Contest.Turn turn, String folder)
            throws IOException {
        return new ServerProcess(binary, Files.createDirectories(turn.directory().resolve(folder)));
    }

    private static void enableUsers(Connections connections) {
        try (Clients clients = Clients.connect(connections.endpoint(), 1)) {
            var users = new Users(clients.first(AuthService.class));
            users.enable();
            users.logIn().forEach((name, value) -> connections.login()
                    .put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        }
    }
}
