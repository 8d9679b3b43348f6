package kv.server.http;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.Services;
import kv.member.RunningMember;
import kv.member.call.CallOrigin;
import kv.member.call.local.LocalCallHandler;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
import kv.member.service.lease.expiry.LeaderLeases;
import kv.store.schema.MemberRow;

/// A member in one of the states in which etcd's responses were recorded.
///
/// @param leader whether the member knows a leader
/// @param learner whether the member is a learner
/// @param alarms active alarms
/// @param versions cluster version and storage version
record SteadyMember(boolean leader, boolean learner, SortedSet<String> alarms, Versions versions,
        boolean isApplyingSnapshot) implements RunningMember {

    SteadyMember(boolean leader, boolean learner, SortedSet<String> alarms, Versions versions) {
        this(leader, learner, alarms, versions, false);
    }

    record Versions(Optional<String> cluster, String storage) {
    }

    private static final Versions DECIDED = new Versions(Optional.of("3.7.0"), "3.7.0");

    static SteadyMember in(String state) {
        return switch (state) {
            case "normal" -> new SteadyMember(true, false, new TreeSet<>(), DECIDED);
            case "snapshot" -> new SteadyMember(true, false, new TreeSet<>(), DECIDED, true);
            case "nospace" -> new SteadyMember(
                    true, false, new TreeSet<>(Set.of("NOSPACE")), DECIDED);
            case "learner" -> new SteadyMember(true, true, new TreeSet<>(),
                    new Versions(DECIDED.cluster(), "3.5.0"));
            case "no-leader" -> new SteadyMember(false, false, new TreeSet<>(), DECIDED);
            case "never-had-quorum" -> new SteadyMember(false, false, new TreeSet<>(),
                    new Versions(Optional.empty(), "3.5.0"));
            default -> throw new IllegalArgumentException(state);
        };
    }

    @Override
    public boolean withholdsData() {
        return false;
    }

    @Override
    public boolean wasContradictedAtStart() {
        return false;
    }

    @Override
    public void start() {
        // nothing to start, because the state never changes
    }

    @Override
    public String liveKeys() {
        return "[]";
    }

    @Override
    public String digests() {
        return "[]";
    }

    @Override
    public LeaderPreference leaderPreference() {
        return LeaderPreference.NONE;
    }

    @Override
    public boolean writesBackup() {
        return false;
    }

    @Override
    public boolean votes() {
        return !learner;
    }

    @Override
    public boolean withholdsHash() {
        return false;
    }

    @Override
    public boolean needsHashes() {
        return false;
    }

    @Override
    public String compactionHashes() {
        return "[]";
    }

    @Override
    public boolean isAuthEnabled() {
        return false;
    }

    @Override
    public boolean downgrading() {
        return false;
    }

    @Override
    public Services services(CallOrigin origin) {
        return Services.none();
    }

    @Override
    public LocalCallHandler localCalls() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long memberId() {
        return 1;
    }

    @Override
    public long clusterId() {
        return 2;
    }

    @Override
    public Optional<String> clusterVersion() {
        return versions.cluster();
    }

    @Override
    public ReportedProgram.Capacity room() {
        return new ReportedProgram.Capacity(2_000, 1_000);
    }

    @Override
    public ReportedProgram.Capacity quota() {
        return new ReportedProgram.Capacity(9_000, 3_000);
    }

    @Override
    public OptionalLong releasedRevision() {
        return OptionalLong.of(7);
    }

    @Override
    public String reportedVersion() {
        return "3.7.1";
    }

    @Override
    public String storageVersion() {
        return versions.storage();
    }

    @Override
    public List<MemberRow> members() {
        return List.of();
    }

    @Override
    public CompletableFuture<List<MemberRow>> promote(CallContext call, long id) {
        return CompletableFuture.failedFuture(new KvException(ErrorCode.MEMBER_NOT_FOUND));
    }

    @Override
    public LeaderLeases leaderLeases() {
        throw new IllegalStateException("nobody asks");
    }

    @Override
    public boolean leads() {
        return false;
    }

    @Override
    public boolean hasLeader() {
        return leader;
    }

    @Override
    public CompletableFuture<Void> probe(boolean serializable) {
        return (serializable || leader) && !isApplyingSnapshot
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new KvException(ErrorCode.TIMEOUT));
    }

    @Override
    public CompletableFuture<Void> ready() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Void> reportWatchProgress() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {
        // nothing to stop
    }
}
