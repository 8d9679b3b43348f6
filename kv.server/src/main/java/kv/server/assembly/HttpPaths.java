package kv.server.assembly;

import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kv.api.service.MaintenanceService;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.Port;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.protocol.ProtocolLimits;
import kv.member.RunningMember;
import kv.member.call.CallOrigin;
import kv.member.config.ServerConfig;
import kv.member.loop.Clock;
import kv.server.http.CheckHandler;
import kv.server.http.DebugVars;
import kv.server.http.DiagnosticsHandler;
import kv.server.http.DowngradeHandler;
import kv.server.http.HashKvHandler;
import kv.server.http.HealthHandler;
import kv.server.http.LeaseHandler;
import kv.server.http.LogLevelHandler;
import kv.server.http.MembersText;
import kv.server.http.PromoteHandler;
import kv.server.http.VersionText;
import kv.server.join.JoinCoordinator;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.peer.JsonDocument;
import kv.transport.peer.ProbingHandler;

/// The HTTP paths of each kind of port.
///
/// @param plugins the handlers of plugins
/// @param serves returns whether the member has passed all checks of its start, and serves clients
record HttpPaths(ServerConfig config, PluginHandlers plugins,
        OpenMetrics metrics, RunningMember member, BooleanSupplier serves, JoinCoordinator join) {

    private static final int MAX_PEER_BYTES = 512 << 20;
    /// For ports whose requests count in no share of the memory.
    private static final int MAX_UNCOUNTED_BYTES = 64 << 10;
    /// A metrics port has its own budgets, so that probes never wait for the clients.
    private static final int METRICS_PORT_BYTES = 2 << 20;

    /// The health checks, which every port has except the peer port.
    List<HttpHandler> health() {
        return List.of(new HealthHandler(member, metrics.registry()),
                CheckHandler.live(member, metrics.registry()),
                CheckHandler.ready(member, config.cluster().replica(), serves, metrics.registry())
                        .withPeerPort(() -> join.isReached(member)));
    }

    /// The paths of the peer port.
    ///
    /// @param links the handlers for the streams and messages of other members
    HttpProtocol peers(List<HttpHandler> links) {
        String clusterId = Long.toHexString(member.clusterId());
        List<HttpHandler> handlers = new ArrayList<>(join.peerHandlers(links, member.memberId()));
        handlers.add(new ProbingHandler(InstantSource.system()));
        handlers.add(JsonDocument.version(() -> VersionText.forPeers(member, join.wantsVote())));
        handlers.add(JsonDocument.members(clusterId, () -> MembersText.of(member.members())));
        handlers.add(JsonDocument.at(RunningMember.HASHES_PATH, member::compactionHashes));
        handlers.add(JsonDocument.at(RunningMember.DIGESTS_PATH, member::digests));
        handlers.add(JsonDocument.at(RunningMember.LIVE_KEYS_PATH, member::liveKeys));
        handlers.add(new PromoteHandler(clusterId, member::promote));
        handlers.add(new LeaseHandler(member.leaderLeases()));
        handlers.add(new DowngradeHandler(clusterId, member));
        member.services(CallOrigin.PROCESS).find(MaintenanceService.class)
                .ifPresent(hashes -> handlers.add(
                        new HashKvHandler(clusterId, hashes, member::withholdsHash)));
        return new HttpProtocol(peerConfig(access().forOtherPort()),
                plugins.with(handlers, Port.PEER), metrics.registry());
    }

    /// Returns the HTTP settings of the peer port. At shutdown this port does not wait for its
    /// responses, because the member has already stopped and sends none.
    static HttpConfig peerConfig(AccessControl access) {
        HttpConfig standard = uncounted(access);
        return standard.withMaxBodyBytes(MAX_PEER_BYTES)
                .withTimeouts(standard.idleMs(), standard.requestMs(), 0);
    }

    /// The paths of a metrics port, except that of the metrics.
    List<HttpHandler> besideMetrics() {
        return plugins.with(health(), Port.METRICS);
    }

    /// The paths of a metrics port that the metrics plugin does not serve itself.
    HttpProtocol metricsOnly() {
        List<HttpHandler> handlers = besideMetrics();
        metrics.handler().ifPresent(handlers::add);
        return new HttpProtocol(uncounted(access().forOtherPort()), handlers, metrics.registry(),
                ClientMemory.of(METRICS_PORT_BYTES));
    }

    private static HttpConfig uncounted(AccessControl access) {
        HttpConfig standard = HttpConfig.standard(access);
        return new HttpConfig(MAX_UNCOUNTED_BYTES, MAX_UNCOUNTED_BYTES, standard.idleMs(),
                standard.requestMs(), standard.drainMs(), standard.access());
    }

    /// The paths of the client port.
    HttpProtocol clients(ClientMemory memory) {
        List<HttpHandler> handlers = new ArrayList<>(health());
        handlers.add(JsonDocument.version(() -> VersionText.of(member)));
        handlers.add(member.localCalls());
        metrics.handler().ifPresent(handlers::add);
        member.services(CallOrigin.PROCESS).find(MaintenanceService.class)
                .ifPresent(maintenance -> handlers.add(new DebugVars(maintenance)));
        if (config.process().debugging()) {
            handlers.add(new DiagnosticsHandler(Clock.SYSTEM::delay,
                    config.member().dataDirectory().resolve(DataDirectoryKind.TEMPORARY)));
            handlers.add(new LogLevelHandler());
        }
        HttpConfig standard = HttpConfig.standard(access()).withMaxBodyBytes(inBase64(
                config.limits().maxRequestBytes() + ProtocolLimits.GRPC_OVERHEAD_BYTES));
        return new HttpProtocol(standard.withTimeouts(
                standard.idleMs(), standard.requestMs(), config.timing().requestTimeoutMs()),
                plugins.with(handlers, Port.CLIENT), metrics.registry(), memory);
    }

    /// The access control of the client port. It knows the names in the list of members too,
    /// because `member update` changes no flag.
    AccessControl access() {
        return new AccessControl(true, config.listen().corsOrigins(),
                config.listen().hostWhitelist(),
                () -> Stream.concat(ownUrls(config), member.members().stream().flatMap(row ->
                        Stream.concat(row.peerUrls().stream(), row.clientUrls().stream()))),
                member::isAuthEnabled);
    }

    /// The URLs that a server advertises, or on which it listens.
    static Stream<String> ownUrls(ServerConfig config) {
        return Stream.of(config.cluster().advertiseClient(), config.cluster().advertisePeer(),
                        config.listen().client(), config.listen().metrics())
                .flatMap(List::stream).map(URI::toString);
    }

    /// The size of a request in JSON, where byte strings are encoded in base64.
    private static int inBase64(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, bytes / 3 * 4);
    }
}
