package kv.member.upkeep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import kv.member.cluster.Membership;
import kv.member.upkeep.DigestMonitor.MemberChecksums;
import kv.store.mvcc.LiveKeyChecksums;
import kv.store.mvcc.LiveKeyChecksums.Sample;
import kv.store.schema.MemberRow;

/// Judges this member's live keys by the pages of one round of the [LiveKeyComparison]. It decides
/// as soon as enough pages have arrived, so that a member that hangs delays nothing. Any thread.
final class LiveKeysRound {

    private final MemberRow self;
    private final Membership members;
    private final LiveKeyChecksums checksums;
    private final Map<Long, LiveKeysPage> pagesByMemberId = new HashMap<>();
    private final CompletableFuture<OptionalLong> result = new CompletableFuture<>();

    LiveKeysRound(MemberRow self, Membership members, LiveKeyChecksums checksums) {
        this.self = self;
        this.members = members;
        this.checksums = checksums;
    }

    /// This member's revision at a log index at which a majority contradicts its live keys; empty
    /// if the round has shown none.
    CompletableFuture<OptionalLong> result() {
        return result;
    }

    void onPage(long memberId, LiveKeysPage page) {
        judgeWith(memberId, page).ifPresent(majority -> result.complete(
                majority.agrees() ? OptionalLong.empty() : OptionalLong.of(majority.revision())));
    }

    /// Called when no further page will arrive.
    void onEnd() {
        result.complete(OptionalLong.empty());
    }

    private synchronized Optional<VoterChecksums.Majority> judgeWith(long id, LiveKeysPage page) {
        pagesByMemberId.put(id, page);
        var voters = new VoterChecksums(
                PeerHashes.name(self), members.members().stream().map(this::standing).toList());
        return checksums.samples().stream()
                .sorted(Comparator.comparingLong(Sample::index).reversed())
                .flatMap(own -> voters.majorityAmong(groupsAt(own), own.revision()).stream())
                .findFirst();
    }

    private MemberChecksums standing(MemberRow member) {
        DataMark mark = page(member).mark();
        return new MemberChecksums(PeerHashes.name(member), List.of(), List.of(),
                !member.learner(), mark.isDoubted(), mark == DataMark.TRUSTED);
    }

    /// The members that have a sample of the same log index, grouped by that sample.
    private List<List<String>> groupsAt(Sample own) {
        Map<Sample, List<String>> groups = new HashMap<>();
        for (MemberRow member : members.members()) {
            (member.equals(self) ? List.of(own) : page(member).samples()).stream()
                    .filter(sample -> sample.index() == own.index()).findAny()
                    .ifPresent(sample -> groups.computeIfAbsent(sample, absent -> new ArrayList<>())
                            .add(PeerHashes.name(member)));
        }
        return List.copyOf(groups.values());
    }

    private LiveKeysPage page(MemberRow member) {
        return pagesByMemberId.getOrDefault(member.id(), LiveKeysPage.EMPTY);
    }
}
