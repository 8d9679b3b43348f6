package kv.member;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.service.MaintenanceService;
import kv.member.audit.Audit;
import kv.member.call.Origin;
import kv.member.local.LocalCall;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.member.peer.TickAdvance;
import kv.member.service.Publication;
import kv.member.service.ReadLane;
import kv.member.service.ServiceContext;
import kv.member.storage.IndexFile;
import kv.member.storage.IndexSaver;
import kv.member.timeline.RevisionSampler;
import kv.member.upkeep.AutoCompactor;
import kv.member.upkeep.CompactionProposals;
import kv.member.upkeep.CompactionSchedule;

/// Periodic tasks of a member besides its main loops: watching for a leader, agreeing on the
/// cluster version, comparing data with other members, ending stalled responses, saving the key
/// index, and automatic compaction.
public final class BackgroundTasks {

    private final Publication publication;
    private final MemberChecks checks;
    private final RevisionSampler sampler;
    private final List<Loop> loops = new ArrayList<>();

    /// @param thread wakes the thread that runs the tasks, which is that of the engine
    BackgroundTasks(OpenedMember member, MemberServices services, IndexFile index, Wakeup thread) {
        ServiceContext context = services.context();
        publication = new Publication(context, services.versions(), member.world().clock(),
                member.config().member().name(),
                member.config().cluster().advertiseClient().stream()
                        .map(Object::toString).toList());
        checks = new MemberChecks(member);
        sampler = new ObservedMember(member, context.reads()).sampler();
        services.localCalls()
                .add(LocalCall.forUsers("revision-times", (_, _) -> sampler.report()));
        loops.add(services.gate().availability());
        loops.add(context.pool().stalls().loop());
        loops.add(services.versions());
        loops.add(new VersionMetric(member.world().metrics(),
                () -> context.cluster().membership().version()).loop());
        loops.addAll(checks.monitor(
                services.guarded(Origin.PROCESS).find(MaintenanceService.class).orElseThrow(),
                context.reads(), context.proposer()).loops());
        loops.add(new IndexSaver(new IndexSaver.Parts(index, member.state().store(),
                () -> member.loops().engine().sizes().totalBytes(),
                context.pool().threads(ReadLane.INDEX), thread),
                member.world().limits().unsavedBytes()));
        var integrity = new MemberIntegrity(member, context.pool());
        loops.addAll(integrity.loops());
        services.localCalls()
                .add(LocalCall.forUsers("integrity", (_, _) -> integrity.report()));
        if (member.config().compaction().enabled()) {
            loops.add(compactor(member, context, services.gate().audit(), thread));
        }
        if (member.config().timing().initialTickAdvance()
                && !member.loops().raft().campaignsAtStart()) {
            loops.add(new TickAdvance(member.loops().peers().links(),
                    member.config().timing().electionTicks(), member.loops().raft()::tell));
        }
    }

    private static AutoCompactor compactor(
            OpenedMember member, ServiceContext context, Audit audit, Wakeup thread) {
        var proposals = new CompactionProposals(context.proposer(), member::leadingTerm);
        return new AutoCompactor(CompactionSchedule.of(member.config().compaction()),
                new AutoCompactor.Member(() -> member.leadingTerm() != 0,
                        () -> context.view().get().revision(),
                        revision -> {
                            CompletableFuture<Void> outcome = proposals.apply(revision);
                            outcome.thenRun(() -> audit.compacted(revision));
                            return outcome;
                        }),
                member.world().clock(), thread);
    }

    /// The task that announces this member's name and addresses to the cluster.
    public Publication publication() {
        return publication;
    }

    /// The loops of these tasks. One thread may run all of them.
    public List<Loop> loops() {
        return List.copyOf(loops);
    }

    /// The task that notes the times of revisions. It is not one of the loops, because a member
    /// works without it.
    RevisionSampler sampler() {
        return sampler;
    }

    /// The comparison of this member's data with that of the other members.
    MemberChecks checks() {
        return checks;
    }
}
