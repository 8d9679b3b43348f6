package kv.server.port;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import kv.member.config.ClusterConfig;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.net.Url;

/// Advertises the machine's own address instead of `localhost`, as etcd does, if the first listener
/// is on `0.0.0.0` and the advertised URL is the default one. The port is that of the listener.
public final class AdvertisedHost {

    private static final Log LOG = Log.of(AdvertisedHost.class);
    private static final String ALL_ADDRESSES = "0.0.0.0";
    private static final URI PEER = URI.create("http://localhost:2380");
    private static final URI CLIENT = URI.create("http://localhost:2379");

    private AdvertisedHost() {
    }

    /// Returns the configuration, in which the machine's address replaces `localhost` in the
    /// advertised URLs if that is necessary.
    ///
    /// @param host finds the address; called only if it is needed
    public static ServerConfig update(ServerConfig config, Supplier<Optional<String>> host) {
        ClusterConfig cluster = config.cluster();
        URI peer = config.listen().peer().getFirst();
        URI client = config.listen().client().getFirst();
        boolean peers = standard(cluster.advertisePeer(), PEER, peer);
        boolean clients = standard(cluster.advertiseClient(), CLIENT, client);
        if (!peers && !clients) {
            return config;
        }
        Optional<String> found = host.get();
        if (found.isEmpty()) {
            LOG.info("failed to detect default host", "error", "could not find default route");
            return config;
        }
        LOG.info("detected default host for advertise", "host", found.get());
        List<URI> advertisePeer = peers ? at(found.get(), peer) : cluster.advertisePeer();
        SortedMap<String, List<URI>> initial = new TreeMap<>(cluster.initial());
        initial.computeIfPresent(config.member().name(), (name, urls) ->
                urls.equals(cluster.advertisePeer()) ? advertisePeer : urls);
        return config.with(cluster.with(initial, advertisePeer,
                clients ? at(found.get(), client) : cluster.advertiseClient()));
    }

    private static boolean standard(List<URI> advertised, URI standard, URI listener) {
        return advertised.equals(List.of(standard))
                && ALL_ADDRESSES.equals(Url.of(listener).host());
    }

    private static List<URI> at(String host, URI listener) {
        return List.of(URI.create("http://" + host + ":" + Url.of(listener).port()));
    }
}
