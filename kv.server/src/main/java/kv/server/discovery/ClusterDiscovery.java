package kv.server.discovery;

import java.net.URI;
import java.util.List;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kv.api.spi.client.ClientProvider;
import kv.member.cluster.MemberIds;
import kv.member.config.ClusterConfig;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.net.dns.Resolver;
import kv.server.flags.text.InitialCluster;

/// Finds the initial members of the cluster in the way that the flags name. Confined to the
/// starting thread, which waits until the cluster is complete.
public final class ClusterDiscovery {

    private final Supplier<ClientProvider> clients;
    private final LongConsumer pauseMs;

    /// @param clients provides the client for the cluster in which members register
    /// @param pauseMs waits for a number of milliseconds
    public ClusterDiscovery(Supplier<ClientProvider> clients, LongConsumer pauseMs) {
        this.clients = clients;
        this.pauseMs = pauseMs;
    }

    /// Returns the configuration with the initial members. It is unchanged if `--initial-cluster`
    /// contains them.
    ///
    /// @throws FullCluster if the cluster is complete without this member
    /// @throws RefusedStart if no cluster is found
    public ServerConfig find(ServerConfig config) {
        ClusterConfig cluster = config.cluster();
        String name = config.member().name();
        return switch (cluster.discovery()) {
            case Discovery.Flags flags -> config;
            case Discovery.Join join -> config;
            case Discovery.Srv srv -> config.with(cluster.with(InitialCluster.parse(
                    inDns(name, cluster.advertisePeer()).find(srv)), cluster.token()));
            case Discovery.Keys keys -> register(config, keys.token(),
                    new KeyRegistry(keys, clients.get().connect(keys.client())));
            case Discovery.Web web -> register(config, web.url().toString(), new WebRegistry(web));
        };
    }

    /// The peer URLs of a cluster that this process does not join.
    ///
    /// @throws RefusedStart if no cluster is found
    public List<URI> peerUrls(ServerConfig config) {
        ClusterConfig cluster = config.cluster();
        SortedMap<String, List<URI>> members = switch (cluster.discovery()) {
            case Discovery.Flags flags -> cluster.initial();
            case Discovery.Join join -> cluster.initial();
            case Discovery.Srv srv ->
                    InitialCluster.parse(inDns(config.member().name(), List.of()).all(srv));
            case Discovery.Keys keys -> registered(
                    new KeyRegistry(keys, clients.get().connect(keys.client())));
            case Discovery.Web web -> registered(new WebRegistry(web));
        };
        return members.values().stream().flatMap(List::stream).toList();
    }

    private static SrvMembers inDns(String name, List<URI> advertised) {
        return new SrvMembers(
                Resolver.SYSTEM::services, Resolver.SYSTEM::addresses, name, advertised);
    }

    private SortedMap<String, List<URI>> registered(Registry registry) {
        try (registry) {
            return InitialCluster.parse(new RegistryJoin(registry, pauseMs).members());
        } catch (Registry.Refused e) {
            throw refused(e.getMessage());
        }
    }

    private ServerConfig register(ServerConfig config, String token, Registry registry) {
        ClusterConfig cluster = config.cluster();
        List<String> urls = cluster.advertisePeer().stream().map(URI::toString).toList();
        String id = Long.toHexString(MemberIds.member(urls, token));
        String member = urls.stream().map(url -> config.member().name() + "=" + url)
                .collect(Collectors.joining(","));
        try (registry) {
            return config.with(cluster.with(InitialCluster.parse(
                    new RegistryJoin(registry, pauseMs).join(id, member)), token));
        } catch (Registry.Refused e) {
            if (e.getMessage().equals(Registry.Refused.FULL)) {
                throw new FullCluster();
            }
            throw refused(e.getMessage());
        }
    }

    private static RefusedStart refused(String reason) {
        return RefusedStart.because("bootstrap failed",
                "failed to join discovery cluster (" + reason + ")")
                .advise("create a new discovery token with the size of the cluster");
    }

    /// Thrown if the discovery service already has all members of the cluster, without this one.
    public static final class FullCluster extends RuntimeException {

        private static final long serialVersionUID = 1L;

        FullCluster() {
            super(Registry.Refused.FULL);
        }

        /// Creates the error with which the start fails, unless this process becomes a proxy
        /// instead.
        public RefusedStart refusal() {
            return refused(getMessage());
        }
    }
}
