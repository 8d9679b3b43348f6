package kv.member.upkeep.agreement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.api.report.EtcdAgreement;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.member.upkeep.DataQuarantine;
import kv.member.upkeep.MemberHash;
import kv.member.upkeep.PeerHash;
import kv.member.upkeep.agreement.HashInquiry.Outcome;
import kv.member.upkeep.agreement.HashInquiry.Result;
import kv.store.engine.CompactionHashes;
import kv.store.engine.KvHash;
import kv.store.schema.MemberRow;

/// Compares this member's hash with etcd's from time to time, while any voter runs etcd. Confined
/// to its loop, apart from [#report()].
public final class EtcdComparison {

    private static final Log LOG = Log.of(EtcdComparison.class);
    private static final long TURN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DEFAULT_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);
    /// The first comparison waits, so that a member in a restart loop asks etcd nothing.
    private static final long FIRST_DELAY_NS = TimeUnit.SECONDS.toNanos(30);

    private final Dependencies member;
    private final AgreementFile file;
    private final long intervalNs;
    /// A snapshot replaces this instance, and with it the state that the evidence is about.
    private CompactionHashes state;
    private Optional<CompletableFuture<MemberHash>> ownHash = Optional.empty();
    private Optional<CompletableFuture<Result>> inquiry = Optional.empty();
    private long nextComparisonNs;
    private long askedCompactRevision;
    private int inquiryCount;
    private boolean lastHadResult = true;
    private volatile Optional<EtcdAgreement> agreement;

    /// What the comparison needs from its member.
    ///
    /// @param currentHash catches up with the leader, and hashes the newest revision anew
    /// @param askVoter requests a voter's hash up to a revision
    public record Dependencies(Supplier<Membership> membership, MemberSurvey survey,
            LongSupplier leaderId, Supplier<CompactionHashes> compactionHashes,
            Supplier<CompletableFuture<MemberHash>> currentHash,
            BiFunction<MemberRow, Long, CompletableFuture<PeerHash>> askVoter,
            DataQuarantine quarantine, Clock clock) {
    }

    /// @param intervalNs the time between two comparisons; 0 for the default
    public EtcdComparison(Dependencies member, AgreementFile file, long intervalNs) {
        this.member = member;
        this.file = file;
        this.intervalNs = intervalNs > 0 ? intervalNs : DEFAULT_INTERVAL_NS;
        state = member.compactionHashes().get();
        agreement = file.read();
        compareSoon();
    }

    /// The evidence so far; empty if no voter runs etcd. Any thread.
    public Optional<EtcdAgreement> report() {
        return agreement.filter(known -> !etcdVoters().isEmpty());
    }

    /// Creates the loop, whose thread may block.
    public Loop loop() {
        return PeriodicLoop.every(TURN_NS, this::turn);
    }

    /// Each step waits for a turn, which also gives the voters time to apply the hashed revision.
    private void turn(long nowNs) {
        boolean replaced = state != member.compactionHashes().get();
        boolean besideEtcd = !etcdVoters().isEmpty();
        if (agreement.isPresent() ? replaced : besideEtcd) {
            beginEvidence();
        } else if (inquiry.isPresent()) {
            inquiry.filter(CompletableFuture::isDone).ifPresent(done -> onResult(done.join()));
        } else if (ownHash.isPresent()) {
            ownHash.filter(CompletableFuture::isDone).ifPresent(this::onOwnHash);
        } else if (besideEtcd && nowNs - nextComparisonNs >= 0) {
            ownHash = Optional.of(chooseHash());
        }
    }

    private void beginEvidence() {
        state = member.compactionHashes().get();
        ownHash = Optional.empty();
        inquiry = Optional.empty();
        store(new EtcdAgreement(member.clock().unixMs(), 0, 0, false, ""));
        compareSoon();
    }

    private void compareSoon() {
        nextComparisonNs = member.clock().nowNs() + Math.min(intervalNs, FIRST_DELAY_NS);
    }

    /// Prefers the hash of a compaction, which etcd has kept, to one for which etcd must read all
    /// data. Skips the newest compaction, because etcd may not have finished it.
    private CompletableFuture<MemberHash> chooseHash() {
        Optional<KvHash> kept = state.comparable().stream().skip(1).findFirst()
                .filter(hash -> hash.revision() > askedCompactRevision);
        if (kept.isEmpty() || !lastHadResult) { // a busy or old etcd keeps no hashes
            return member.currentHash().get();
        }
        askedCompactRevision = kept.get().revision();
        return CompletableFuture.completedFuture(new MemberHash(kept.get(), askedCompactRevision));
    }

    private void onOwnHash(CompletableFuture<MemberHash> done) {
        ownHash = Optional.empty();
        if (done.isCompletedExceptionally()) {
            compareSoon(); // the member is cut off or behind, which it reports elsewhere
            return;
        }
        MemberHash own = done.join();
        int majority = member.membership().get().voters().size() / 2 + 1;
        // One voter may itself be damaged, so only a majority changes the verdict.
        inquiry = Optional.of(new HashInquiry(own, member.askVoter(),
                member.quarantine().isClear() ? 1 : majority, majority).askInTurn(votersInTurn()));
    }

    /// The voters that respond: the followers take turns to be first, and the leader is last.
    private List<MemberRow> votersInTurn() {
        List<MemberRow> voters = new ArrayList<>(etcdVoters());
        voters.removeIf(voter -> member.survey().unreachedIds().contains(voter.id()));
        Optional<MemberRow> leader = voters.stream()
                .filter(voter -> voter.id() == member.leaderId().getAsLong()).findAny();
        leader.ifPresent(voters::remove);
        Collections.rotate(voters, inquiryCount++);
        leader.ifPresent(voters::add);
        return voters;
    }

    private List<MemberRow> etcdVoters() {
        return member.membership().get().members().stream().filter(row -> !row.learner()
                && member.survey().lastProgram(row.id()).filter(last -> !last.isKvd()).isPresent())
                .toList();
    }

    private void onResult(Result result) {
        inquiry = Optional.empty();
        nextComparisonNs = member.clock().nowNs() + intervalNs;
        LOG.info("compared the hash with etcd's", "outcome", result.outcome(),
                "revision", result.revision(), "remark", result.remark());
        if (result.outcome() == Outcome.OUTDATED && lastHadResult) {
            compareSoon(); // only once, because each try may make a voter read all its data
        }
        boolean equal = result.outcome() == Outcome.EQUAL;
        lastHadResult = equal || result.outcome() == Outcome.DIFFERENT;
        if (result.outcome() == Outcome.DIFFERENT || equal && !member.quarantine().isClear()) {
            member.quarantine().onMajorityOfEtcd(state, result.revision(), equal);
        }
        EtcdAgreement last = agreement.orElseThrow();
        boolean advances = equal && result.revision() >= last.equalRevision();
        store(new EtcdAgreement(last.followsSinceMs(),
                advances ? result.revision() : last.equalRevision(),
                advances ? member.clock().unixMs() : last.equalMs(),
                result.disputed(), result.remark()));
    }

    private void store(EtcdAgreement next) {
        agreement = Optional.of(next);
        file.write(next);
    }
}
