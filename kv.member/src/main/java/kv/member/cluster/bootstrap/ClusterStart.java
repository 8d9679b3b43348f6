package kv.member.cluster.bootstrap;

import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.dns.HostAddresses;
import kv.member.cluster.peer.Network;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.peer.RemoteCluster.Described;
import kv.member.cluster.version.EtcdVersions;
import kv.member.cluster.version.NewerVersion;
import kv.member.config.ClusterConfig;
import kv.member.config.ClusterState;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.member.config.RootPasswordFile;
import kv.member.config.ServerConfig;
import kv.store.file.FileAccess;
import kv.store.schema.MemberRow;
import kv.store.wal.WalDirectory;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerVersion;

/// Decides in which cluster a member starts. Confined to the starting thread, which waits for
/// responses.
///
/// - With a log in its directory, it belongs to the cluster of that log, and the flags about the
///   initial cluster are ignored.
/// - Without one, it founds a new cluster or joins a running one, as `--initial-cluster-state`
///   says. It refuses to start if the cluster knows that it has run before, because then it has
///   lost its data.
public final class ClusterStart {

    private static final String INCOMPATIBLE = "incompatible with current running cluster";

    private final FileAccess files;
    private final Network network;

    public ClusterStart(FileAccess files, Network network) {
        this.files = files;
        this.network = network;
    }

    /// Returns the cluster for this member.
    ///
    /// @throws RefusedStart if the member must not start, with etcd's text
    public ClusterBootstrap check(ServerConfig config) {
        String name = config.member().name();
        ClusterConfig cluster = config.cluster();
        if (WalDirectory.of(files, config.member().walDirectory()).holdsLog()) {
            return ClusterBootstrap.of(name, forgetting(name, cluster));
        }
        FoundingCheck.check(config);
        ClusterBootstrap named = ClusterBootstrap.of(name, cluster);
        RemoteCluster remote =
                new RemoteCluster(network, config.timing().requestTimeoutMs());
        if (cluster.state() == ClusterState.EXISTING) {
            return join(named, remote);
        }
        config.auth().rootPassword().ifPresent(RootPasswordFile::read); // refuses a bad file early
        refuseLostDisk(named, new RemoteCluster(network, bootstrapTimeoutMs(config)));
        return named;
    }

    private static ClusterConfig forgetting(String name, ClusterConfig cluster) {
        return cluster.with(new TreeMap<>(Map.of(name, cluster.advertisePeer())),
                cluster.token());
    }

    private static long bootstrapTimeoutMs(ServerConfig config) {
        return 1_000 + config.timing().electionMs();
    }

    private static void refuseLostDisk(ClusterBootstrap named, RemoteCluster remote) {
        remote.describe(urls(named.others())).join()
                .ifPresent(running -> refuseLostDisk(named.self().id(), running.members()));
    }

    /// Refuses a member that has run before: without its log it could vote twice in a term. A
    /// member publishes its client URLs when it first starts, so they show that it has run.
    private static void refuseLostDisk(long id, List<MemberRow> running) {
        boolean known = running.stream()
                .anyMatch(member -> member.id() == id && !member.clientUrls().isEmpty());
        if (known) {
            throw FoundingCheck.refused("member " + Long.toHexString(id)
                    + " has already been bootstrapped")
                    .advise("check --data-dir and --wal-dir. If its files are lost, restore its"
                            + " data directory, or start it with --join-replace and the client URL"
                            + " of another member in --join. " + Discovery.Join.INIT_ADVICE);
        }
    }

    private static ClusterBootstrap join(ClusterBootstrap named, RemoteCluster remote) {
        Described running = remote.describe(urls(named.others())).join().orElseThrow(
                () -> FoundingCheck.refused("cannot fetch cluster info from peer urls: could not"
                        + " retrieve cluster information from the given URLs")
                        .advise("check that a member in --initial-cluster runs and is reachable"));
        List<MemberRow> members = matched(named, running);
        MemberRow self = members.stream()
                .filter(member -> member.name().equals(named.self().name())).findFirst()
                .orElseThrow();
        refuseLostDisk(self.id(), members);
        requireCompatible(members, self, remote);
        return new ClusterBootstrap(self, members, running.id(), true);
    }

    /// Matches the members in the flags with those of the running cluster by their peer URLs, or
    /// else by their addresses. Returns them with the ids that they have in the running cluster.
    static List<MemberRow> matched(ClusterBootstrap named, Described running) {
        String failure = "error validating peerURLs " + describe(running) + ": ";
        if (running.members().size() != named.members().size()) {
            throw mismatch(failure + "member count is unequal");
        }
        List<MemberRow> spare = new ArrayList<>(named.members());
        spare.removeIf(other -> running.members().stream().anyMatch(one -> sameUrls(one, other)));
        List<MemberRow> members = new ArrayList<>();
        for (MemberRow member : running.members()) {
            MemberRow twin = named.members().stream()
                    .filter(other -> sameUrls(member, other)).findFirst()
                    .or(() -> spare.stream().filter(other -> resolveAlike(member, other))
                            .findFirst())
                    .orElseThrow(() -> mismatch(failure + "PeerURLs: no match found for existing"
                            + " member (" + Long.toHexString(member.id()) + ", "
                            + member.peerUrls() + ")"));
            spare.remove(twin);
            members.add(new MemberRow(member.id(), member.peerUrls(), member.learner(),
                    twin.name(), member.clientUrls()));
        }
        return members;
    }

    private static boolean sameUrls(MemberRow one, MemberRow other) {
        return new HashSet<>(one.peerUrls()).equals(new HashSet<>(other.peerUrls()));
    }

    private static boolean resolveAlike(MemberRow one, MemberRow other) {
        try {
            return HostAddresses.SYSTEM.same(urls(List.of(one)), urls(List.of(other)));
        } catch (UnknownHostException e) {
            return false; // logged, and reported as a member without a match
        }
    }

    private static RefusedStart mismatch(String reason) {
        return FoundingCheck.refused(reason).advise(
                "use the --initial-cluster value that `member add` printed");
    }

    private static String describe(Described running) {
        return "{ClusterID:" + Long.toHexString(running.id()) + " Members:"
                + running.members().size() + "}";
    }

    /// Checks that this member can run with the versions of the others.
    private static void requireCompatible(
            List<MemberRow> members, MemberRow self, RemoteCluster remote) {
        boolean answered = false;
        for (MemberRow member : members) {
            if (member.id() == self.id()) {
                continue;
            }
            Optional<PeerVersion> version = remote.clusterVersion(urls(List.of(member))).join();
            answered |= version.isPresent();
            version.ifPresent(ClusterStart::requireSupported);
        }
        if (!answered) {
            throw FoundingCheck.refused(INCOMPATIBLE).advise("no member has told the cluster"
                    + " version; check that the cluster has a leader, and try again");
        }
    }

    /// Checks that this member can join a cluster of this version.
    ///
    /// @throws RefusedStart if it cannot, with etcd's text
    public static void requireSupported(PeerVersion cluster) {
        NewerVersion.ofCluster(cluster).ifPresent(newer -> {
            throw FoundingCheck.refused(INCOMPATIBLE)
                    .advise("that etcd " + newer.problem() + "; " + newer.adviceForCluster());
        });
        if (cluster.compareTo(PeerIdentity.MIN_CLUSTER) < 0) {
            throw FoundingCheck.refused(INCOMPATIBLE).advise("upgrade the cluster from version "
                    + cluster + " to one from " + EtcdVersions.OLDEST + " to "
                    + EtcdVersions.NEWEST);
        }
    }

    private static List<URI> urls(List<MemberRow> members) {
        return members.stream().flatMap(member -> member.peerUrls().stream())
                .sorted().map(URI::create).toList();
    }
}
