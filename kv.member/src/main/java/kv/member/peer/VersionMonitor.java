package kv.member.peer;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.membershippb.ClusterVersionSetRequest;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.MemberPrograms;
import kv.member.command.PendingProposal;
import kv.member.command.Proposer;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerVersion;

/// Determines the cluster version while this member leads: every four seconds it requests the
/// versions of all members, and proposes the one that [ClusterVersions] selects. It also determines
/// which members run kvd. Runs on one thread; responses arrive on others.
public final class VersionMonitor implements Loop {

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Log LOG = Log.of(VersionMonitor.class);

    private final long selfId;
    private final Supplier<PeerVersion> own;
    private final LongSupplier leadingTerm;
    private final Cluster cluster;
    private final RemoteCluster remote;
    private final Proposer proposer;
    private final Map<Long, Boolean> kvd = new ConcurrentHashMap<>();
    private long term;
    private long nextNs;

    /// @param selfId id of this member
    /// @param own returns the version that this member reports
    /// @param leadingTerm returns the term in which this member leads and has applied an entry; 0
    ///     if there is none
    /// @param remote sends requests to the other members
    public VersionMonitor(long selfId, Supplier<PeerVersion> own, LongSupplier leadingTerm,
            Cluster cluster, RemoteCluster remote, Proposer proposer) {
        this.selfId = selfId;
        this.own = own;
        this.leadingTerm = leadingTerm;
        this.cluster = cluster;
        this.remote = remote;
        this.proposer = proposer;
    }

    @Override
    public String roleName() {
        return "kvd-version";
    }

    @Override
    public int doWork(long nowNs) {
        long leading = leadingTerm.getAsLong();
        if (leading == 0) {
            term = 0;
            nextNs = nowNs + LOOK_NS;
        } else if (leading != term || nextNs - nowNs <= 0) {
            term = leading;
            nextNs = nowNs + INTERVAL_NS;
            check();
        }
        return 0;
    }

    /// The time of the next turn. The loop also runs periodically while others lead, because it is
    /// not notified when this member becomes the leader.
    @Override
    public long nextDeadlineNs() {
        return nextNs;
    }

    private void check() {
        List<CompletableFuture<Optional<PeerVersion>>> asked = new ArrayList<>();
        for (MemberRow member : cluster.membership().members()) {
            asked.add(member.id() == selfId
                    ? CompletableFuture.completedFuture(Optional.of(own.get()))
                    : remote.program(urls(member)).thenApply(program -> {
                        program.ifPresent(known -> kvd.put(member.id(), known.kvd()));
                        return program.map(RemoteCluster.Program::version);
                    }));
        }
        CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenRun(() -> {
            List<Optional<PeerVersion>> versions =
                    asked.stream().map(CompletableFuture::join).toList();
            ClusterVersions.next(cluster.membership().version(),
                    cluster.downgrade(), versions).ifPresent(this::propose);
        });
    }

    /// The version that this member reports, from which the cluster version is determined. Any
    /// thread.
    public PeerVersion own() {
        return own.get();
    }

    /// Whether the members run kvd or etcd. Only known on a member that is or was the leader.
    public MemberPrograms programs() {
        boolean all = true;
        for (MemberRow member : cluster.membership().members()) {
            Boolean known = member.id() == selfId ? Boolean.TRUE : kvd.get(member.id());
            if (Boolean.FALSE.equals(known)) {
                return MemberPrograms.MIXED;
            }
            all &= known != null;
        }
        return all ? MemberPrograms.KVD_ALONE : MemberPrograms.UNKNOWN;
    }

    /// Proposes a cluster version. The proposal is valid only in the current term, because a later
    /// leader has newer information.
    private void propose(String version) {
        long leading = leadingTerm.getAsLong();
        if (leading == 0) {
            return;
        }
        LOG.info("updating cluster version", "from", cluster.membership().version(), "to", version);
        try {
            proposer.proposeAsLeader(leading, Runnable::run, InternalRaftRequest.newBuilder()
                    .setClusterVersionSet(ClusterVersionSetRequest.newBuilder().setVer(version)),
                    PendingProposal.Waiter.NONE);
        } catch (KvException busy) {
            LOG.warn("could not propose a cluster version", "reason", busy.getMessage());
        }
    }

    private static List<URI> urls(MemberRow member) {
        return member.peerUrls().stream().map(URI::create).toList();
    }
}
