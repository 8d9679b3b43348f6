package kv.member;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.SoleFounding;
import kv.member.config.ClusterState;
import kv.member.config.ServerConfig;
import kv.member.consensus.RaftView;
import kv.member.consensus.RecoveredLog;
import kv.member.consensus.apply.Alarms;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.consensus.command.WriteAdmission;
import kv.member.restore.PendingBump;
import kv.member.service.Headers;
import kv.member.service.auth.AuthBaseline;
import kv.member.service.auth.token.TokenOptions;
import kv.member.service.auth.token.Tokens;
import kv.member.storage.Engines;
import kv.member.storage.IndexFile;
import kv.member.upkeep.CompactionCosts;
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.wal.WalDirectory;

/// The components that hold a member's state. The member's loops own them.
///
/// @param recoveredLog the log as it was found on disk
/// @param engines the current storage engine, and the engines that replace it when snapshots are
///     installed
/// @param store keys, leases and users
/// @param cluster members and versions
/// @param alarms active alarms
/// @param tokens the tokens of logged-in users
/// @param headers creates the headers of responses
/// @param proposalRegistry the proposals in flight
/// @param meters measures requests
/// @param authBaseline present if root is yet to be added to restored data
/// @param pendingBump raises the revision of restored data
public record MemberState(RecoveredLog recoveredLog, Engines engines, MvccStore store,
        Cluster cluster, Alarms alarms, Tokens tokens, Headers headers,
        ProposalRegistry proposalRegistry, RequestMeters meters,
        Optional<AuthBaseline> authBaseline, PendingBump pendingBump) {

    /// Opens the state from the write-ahead log and the storage engine. Neither is changed, unless
    /// the member is new or is forced to be a cluster of its own.
    ///
    /// @param raft returns the view of the Raft loop, which is created from this state
    static MemberState open(ServerConfig config, ClusterBootstrap bootstrap, Engines engines,
            IndexFile indexFile, MemberEnvironment world, Supplier<RaftView> raft) {
        WalDirectory directory = new WalDirectory(world.files(),
                config.member().walDirectory(), world.limits().segmentBytes());
        boolean forced = config.cluster().state() == ClusterState.FORCED && directory.holdsLog();
        var founding = SoleFounding.of(world.files(), config.member().dataDirectory());
        if (!directory.holdsLog() && RecoveredLog.appliedTo(engines.current()).index() == 0) {
            founding.begin(bootstrap, config.cluster().state());
        }
        RecoveredLog found = RecoveredLog.open(
                directory, engines.current(), bootstrap, world.limits().tailBytes());
        try {
            Headers headers = new Headers(found.clusterId(), found.memberId(), raft);
            MvccStore store = MvccStore.open(engines.current(),
                    indexFile.read(found, world.memory().plan()), options(config, world), headers);
            Optional<AuthBaseline> baseline = AuthBaseline.ofRestored(world.files(), config,
                    found.looksRestored(), found.awaitsBump(), store.view());
            var bump = new PendingBump(
                    found.applied(), found.confState(), store, world.clock()::unixMs);
            if (forced) { // forcing writes to the log, so refuse invalid token options first
                TokenOptions.open(config.auth(), world.clock(), new SecureRandom(), 0)
                        .stopReloading();
            }
            if (forced || found.looksRestored()) {
                founding.withdraw();
            }
            founding.requireNoOtherLeader();
            RecoveredLog log = forced ? found.forced(bootstrap, bump::commandAfter) : found;
            return new MemberState(log, engines, store,
                    new Cluster(store.view().tables(),
                            new LearnerLimit(config.limits().maxLearners())),
                    new Alarms(store.view().tables()),
                    TokenOptions.open(config.auth(), world.clock(), new SecureRandom(),
                            log.wal().lastIndex()),
                    headers, newRegistry(world), newMeters(config, world), baseline, bump);
        } catch (RuntimeException | Error refused) {
            found.wal().close();
            throw refused;
        }
    }

    private static ProposalRegistry newRegistry(MemberEnvironment world) {
        WriteAdmission admission =
                new WriteAdmission(world.memory().plannedBytes(MemoryShare.PROPOSALS));
        world.memory().addUsageMeter(MemoryShare.PROPOSALS, admission::usedBytes);
        return new ProposalRegistry(admission);
    }

    private static RequestMeters newMeters(ServerConfig config, MemberEnvironment world) {
        return new RequestMeters(world.clock(), new KeyCounts(world.metrics()),
                new SlowRequests(world.metrics(), config.limits().slowApplyNs()));
    }

    private static MvccOptions options(ServerConfig config, MemberEnvironment world) {
        return MvccOptions.defaults(world.memory())
                .withMinLeaseTtlSeconds(config.timing().minLeaseTtlSeconds())
                .withBatches(config.storage().commitIntervalNs(),
                        config.storage().commitOperations(), config.storage().compactionBatch())
                .withBatchBytes(world.limits().batchBytes())
                .withValueCacheBytes(world.limits().valueCacheBytes())
                .withMaxRequestBytes(config.limits().maxRequestBytes())
                .withCompactionTimes(new CompactionCosts(world.metrics(), world.clock(),
                        config.storage().compactionPauseNs()));
    }

    /// The member's id.
    public long id() {
        return recoveredLog.memberId();
    }

    /// The cluster's id.
    public long clusterId() {
        return recoveredLog.clusterId();
    }
}
