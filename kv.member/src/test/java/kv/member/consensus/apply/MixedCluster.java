package kv.member.consensus.apply;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.membershippb.ClusterVersionSetRequest;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.CallerIdentifier;
import kv.member.cluster.Cluster;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.peer.ApplyRulesAgreement;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.cluster.peer.VersionMonitor;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.EtcdRelease;
import kv.member.cluster.version.ReportedProgram;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.service.Headers;
import kv.member.service.Publication;
import kv.member.service.ServiceContext;
import kv.member.service.auth.token.SimpleTokens;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.ConfChange;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerVersion;

/// The state, proposals and apply loop of member 1, in a cluster whose log the test writes.
final class MixedCluster {

    final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(),
            revision -> ResponseHeader.getDefaultInstance());
    final Cluster cluster = new Cluster(store.view().tables(), new LearnerLimit(3));
    final Alarms alarms = new Alarms(store.view().tables());
    final List<PendingProposal> proposed = new ArrayList<>();
    final Set<ApplyDeviation.Feature> features = EnumSet.noneOf(ApplyDeviation.Feature.class);
    final VersionMonitor versions;
    final ServiceContext context;
    /// The release of etcd that the other members run; empty while they do not respond.
    String othersRelease = "";
    PeerVersion localVersion = new PeerVersion(3, 7);
    boolean takenOver;
    long linkedSinceNs;
    private final ApplyLoop loop;

    MixedCluster(int voters) {
        MetricRegistry metrics = MetricRegistry.none();
        ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(1 << 20));
        loop = new ApplyLoop(new ApplyLoop.Parts(store, cluster, alarms,
                new SimpleTokens(Long.MAX_VALUE, Clock.SYSTEM, new Random(1), 0), registry,
                new CommandMeter(metrics, new RequestMeters(Clock.SYSTEM, new KeyCounts(metrics),
                        new SlowRequests(metrics, Long.MAX_VALUE)))),
                event -> { }, Wakeup.NONE, Wakeup.NONE);
        MemberSurvey survey = new MemberSurvey(1, () -> localVersion, cluster::membership,
                unused -> CompletableFuture.completedFuture(program()), unused -> linkedSinceNs);
        Proposer proposer = new Proposer(new RequestIds(1, 1), registry, proposed::add,
                Clock.SYSTEM, CallerIdentifier.UNKNOWN, new Proposer.Limits(
                        () -> 0, () -> 0, 1 << 16, 1,
                        new OldestMemberCheck(survey, cluster, alarms, store::view)));
        versions = new VersionMonitor(survey,
                new ApplyRulesAgreement(survey, cluster, () -> features, () -> takenOver, proposer),
                () -> 0, cluster, proposer);
        context = new ServiceContext(proposer, CallerIdentifier.UNKNOWN, null, null, store::view,
                cluster, new Headers(1, 1, null));
        for (int id = 1; id <= voters; id++) {
            addMember(id, ConfChange.Kind.ADD_VOTER);
        }
    }

    private Optional<ReportedProgram> program() {
        return EtcdRelease.parse(othersRelease)
                .map(release -> new ReportedProgram(release, OptionalInt.empty()));
    }

    void addMember(long id, ConfChange.Kind kind) {
        MemberRow member = new MemberRow(id, List.of("http://127.0.0.1:" + id),
                kind == ConfChange.Kind.ADD_LEARNER, "", List.of());
        append(EntryKind.CONF_CHANGE,
                ConfChanges.encode(0, new ConfChange.Step(kind, id), member.encode()));
    }

    void setVersion(String version) {
        apply(InternalRaftRequest.newBuilder()
                .setClusterVersionSet(ClusterVersionSetRequest.newBuilder().setVer(version)));
    }

    /// Sets the command's header to that of a user with the current auth revision.
    InternalRaftRequest.Builder asUser(String user, InternalRaftRequest.Builder command) {
        return command.setHeader(RequestHeader.newBuilder().setUsername(user)
                .setAuthRevision(store.view().users().revision()));
    }

    /// Applies an entry of another member.
    void apply(InternalRaftRequest.Builder command) {
        append(EntryKind.NORMAL, command.build().toByteArray());
    }

    void append(EntryKind kind, byte[] content) {
        loop.apply(List.of(
                new Entry(1, store.appliedIndex() + 1, kind, CommandPayload.ofBytes(content))));
        loop.doWork(0);
    }

    /// Applies the proposals of this member, and those that follow from them.
    void applyProposed() {
        while (!proposed.isEmpty()) {
            append(EntryKind.NORMAL, proposed.removeFirst().payload().bytes());
        }
    }

    /// Begins to publish this member's attributes, as at its start. The result completes when the
    /// member is ready.
    CompletableFuture<Void> publish() {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        new Publication(context, versions, Clock.SYSTEM, "m1", List.of()).begin(ready);
        return ready;
    }
}
