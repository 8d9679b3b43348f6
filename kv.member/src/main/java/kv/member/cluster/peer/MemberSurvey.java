package kv.member.cluster.peer;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.MemberPrograms;
import kv.member.cluster.Membership;
import kv.member.cluster.version.EntryFields;
import kv.member.cluster.version.EtcdRelease;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
import kv.member.cluster.version.ReportedPrograms;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.PeerVersion;

/// Asks the members which programs they run, and keeps their last responses. Any thread.
public final class MemberSurvey {

    private final long selfId;
    private final Supplier<PeerVersion> localVersion;
    private final Supplier<Membership> membership;
    private final Function<List<URI>, CompletableFuture<Optional<ReportedProgram>>> fetchProgram;
    private final LongUnaryOperator linkedSinceNs;
    private final Map<Long, Response> responses = new ConcurrentHashMap<>();
    /// The last program of each member, by member id. Unlike a response, the program is kept while
    /// the member is down.
    private final Map<Long, ReportedProgram> lastPrograms = new ConcurrentHashMap<>();
    private volatile Consumer<ReportedPrograms> listener = programs -> { };

    /// The program that a member has last reported.
    ///
    /// @param linkedSinceNs when the link to the member was established, as of the request
    private record Response(ReportedProgram program, long linkedSinceNs) {
    }

    /// @param localVersion returns the version that this member reports
    /// @param fetchProgram requests the program of the member at some URLs
    /// @param linkedSinceNs returns when the link to a member was established, see
    ///     [PeerLinks#activeSinceNs(long)]
    public MemberSurvey(long selfId, Supplier<PeerVersion> localVersion,
            Supplier<Membership> membership,
            Function<List<URI>, CompletableFuture<Optional<ReportedProgram>>> fetchProgram,
            LongUnaryOperator linkedSinceNs) {
        this.selfId = selfId;
        this.localVersion = localVersion;
        this.membership = membership;
        this.fetchProgram = fetchProgram;
        this.linkedSinceNs = linkedSinceNs;
    }

    /// The version that this member reports, from which the cluster version is determined.
    public PeerVersion localVersion() {
        return localVersion.get();
    }

    /// Sets the listener that gets the result of each [#ask()]. It is called on any thread.
    public void setResponseListener(Consumer<ReportedPrograms> receiver) {
        listener = receiver;
    }

    /// Asks all other members for their programs. Completes when each has responded or timed out.
    public CompletableFuture<ReportedPrograms> ask() {
        responses.keySet().removeIf(membership.get()::wasRemoved);
        lastPrograms.keySet().removeIf(membership.get()::wasRemoved);
        return CompletableFuture.allOf(membership.get().members().stream()
                .filter(member -> member.id() != selfId).map(this::ask)
                .toArray(CompletableFuture[]::new)).thenApply(nothing -> {
                    ReportedPrograms all = programs();
                    listener.accept(all);
                    return all;
                });
    }

    /// Asks one member, and completes with whether that member has responded.
    public CompletableFuture<Boolean> askOne(long id) {
        return membership.get().find(id).filter(member -> id != selfId)
                .map(member -> ask(member).thenApply(nothing -> responses.containsKey(id)))
                .orElse(CompletableFuture.completedFuture(id == selfId));
    }

    /// Whether the member `id` has a vote now.
    public boolean isVoter(long id) {
        return membership.get().isVoter(id);
    }

    /// Asks all members, and once more if one has not responded. On a busy machine, the first
    /// request of a process can spend all its time on loading classes.
    public CompletableFuture<ReportedPrograms> askAgainIfIncomplete() {
        return ask().thenCompose(
                first -> first.allResponded() ? CompletableFuture.completedFuture(first) : ask());
    }

    /// Asks peers that are not in this member's log yet for their programs, twice if necessary.
    ///
    /// @return the programs of the peers that have responded, as if there were no other members
    public CompletableFuture<ReportedPrograms> askNewPeers(List<MemberRow> peers) {
        return CompletableFuture.allOf(peers.stream().map(peer -> ask(peer).thenCompose(
                nothing -> responses.containsKey(peer.id())
                        ? CompletableFuture.completedFuture(null) : ask(peer)))
                .toArray(CompletableFuture[]::new))
                .thenApply(nothing -> new ReportedPrograms(responses.entrySet().stream().collect(
                        Collectors.toMap(Map.Entry::getKey, one -> one.getValue().program())),
                        true));
    }

    private CompletableFuture<Void> ask(MemberRow member) {
        long sinceNs = linkedSinceNs.applyAsLong(member.id());
        return fetchProgram.apply(member.peerUrls().stream().map(URI::create).toList())
                .thenAccept(program -> program.ifPresentOrElse(known -> {
                    responses.put(member.id(), new Response(known, sinceNs));
                    lastPrograms.put(member.id(), known);
                }, () -> responses.remove(member.id())));
    }

    /// Whether another member needs etcd's compaction hashes ([ReportedProgram#needsHashes()]), by
    /// its last response. A member that has never responded may need them, unless it has never
    /// started, and so has no client URLs.
    public boolean othersNeedHashes() {
        return membership.get().members().stream().anyMatch(member -> member.id() != selfId
                && lastProgram(member).map(ReportedProgram::needsHashes)
                        .orElse(!member.clientUrls().isEmpty()));
    }

    /// Finds a member that has last reported etcd 3.4, or that is linked and has yet to report.
    public Optional<MemberRow> possibleEtcd34() {
        return membership.get().members().stream().filter(this::mayRunEtcd34).findFirst();
    }

    private boolean mayRunEtcd34(MemberRow member) {
        return lastProgram(member).map(last -> last.version().compareTo(EntryFields.ETCD_34) <= 0)
                .orElseGet(() -> linkedSinceNs.applyAsLong(member.id()) != PeerLinks.NEVER);
    }

    /// The program that a member has last reported, even if it is down now.
    public Optional<ReportedProgram> lastProgram(long memberId) {
        return membership.get().find(memberId).flatMap(this::lastProgram);
    }

    private Optional<ReportedProgram> lastProgram(MemberRow member) {
        return member.id() == selfId ? Optional.of(ReportedProgram.local(localVersion()))
                : Optional.ofNullable(lastPrograms.get(member.id()));
    }

    /// The programs of the members that responded when they were last asked.
    public ReportedPrograms programs() {
        List<MemberRow> members = membership.get().members();
        Map<Long, ReportedProgram> known = new HashMap<>();
        for (MemberRow member : members) {
            Response response = responses.get(member.id());
            if (member.id() == selfId) {
                known.put(selfId, ReportedProgram.local(localVersion()));
            } else if (response != null) {
                known.put(member.id(), response.program());
            }
        }
        return new ReportedPrograms(known, !members.isEmpty() && known.size() == members.size());
    }

    /// What the members of [#programs()] say about who should lead, by id.
    public Map<Long, LeaderPreference> preferences() {
        return programs().byMemberId().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().preference()));
    }

    /// The ids of the members that are missing in [#programs()].
    public List<Long> unreachedIds() {
        return membership.get().members().stream().map(MemberRow::id)
                .filter(id -> id != selfId && !responses.containsKey(id)).toList();
    }

    /// The etcd version that all members understand: the cluster version or, while there is none,
    /// the lowest version of the members. Empty if neither is known.
    public Optional<PeerVersion> oldestVersion() {
        return ClusterVersions.decided(membership.get().version())
                .or(() -> programs().lowestVersion());
    }

    /// Whether a member may run etcd before this release.
    public boolean mayHaveEtcdBefore(EtcdRelease first) {
        return oldestVersion().filter(oldest -> oldest.compareTo(first.version()) > 0).isEmpty()
                && programs().mayHaveEtcdBefore(first);
    }

    /// Whether each other member has last reported kvd of at least this level. Unlike
    /// [#programMix()], this holds while a member is down.
    public boolean allLastHadLevel(int level) {
        return membership.get().members().stream().allMatch(member -> member.id() == selfId
                || lastProgram(member.id()).filter(last -> last.level().orElse(0) >= level)
                        .isPresent());
    }

    /// Whether all members run kvd, some run etcd, or that is unknown. A response of kvd counts
    /// only while the link to that member lasts, because a member that has stopped may come back as
    /// etcd.
    public MemberPrograms programMix() {
        boolean all = true;
        for (MemberRow member : membership.get().members()) {
            Response response = responses.get(member.id());
            if (response != null && !response.program().isKvd()) {
                return MemberPrograms.MIXED;
            }
            all &= member.id() == selfId || response != null
                    && response.linkedSinceNs() != PeerLinks.NEVER
                    && response.linkedSinceNs() == linkedSinceNs.applyAsLong(member.id());
        }
        return all ? MemberPrograms.KVD_ALONE : MemberPrograms.UNKNOWN;
    }
}
