package kv.member;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import kv.api.service.CallContext;
import kv.api.service.Services;
import kv.member.call.CallOrigin;
import kv.member.call.local.LocalCallHandler;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
import kv.member.config.Version;
import kv.member.service.lease.expiry.LeaderLeases;
import kv.member.upkeep.ChecksumPages;
import kv.member.upkeep.LiveKeysPage;
import kv.store.schema.MemberRow;

/// A member whose files are open. Any thread; only [#start()] and [#close()] may block.
///
/// The creator calls [#start()] once, waits for [#ready()], opens the client port, and finally
/// calls [#close()], also after [#failure()] has completed.
public interface RunningMember extends AutoCloseable {

    /// The path of [#compactionHashes()] on the peer port.
    String HASHES_PATH = ChecksumPages.HASHES_PATH;

    /// The path of [#digests()] on the peer port.
    String DIGESTS_PATH = ChecksumPages.DIGESTS_PATH;

    /// The path of [#liveKeys()] on the peer port.
    String LIVE_KEYS_PATH = LiveKeysPage.PATH;

    /// Starts the loops. They replay the log, take part in an election and publish this member.
    void start();

    /// The services, behind the gate: each call has the rights of its caller. Calls before
    /// [#ready()] get a response, possibly an error.
    Services services(CallOrigin origin);

    /// kvd's own calls, for the client port. Others may be added.
    LocalCallHandler localCalls();

    /// The member's id.
    long memberId();

    /// The cluster's id.
    long clusterId();

    /// The applied cluster version, such as `3.7.0`; empty until one is decided.
    Optional<String> clusterVersion();

    /// The version that the member reports to the others, and from which the cluster version is
    /// determined. It is lower than [Version#ETCD] while the data directory can still be used by an
    /// older etcd.
    String reportedVersion();

    /// The memory for data that the member reports to the others.
    ReportedProgram.Capacity room();

    /// The quota that the member reports to the others.
    ReportedProgram.Capacity quota();

    /// See [ReportedProgram#releasedRevision()]. To be called before [#quota()].
    OptionalLong releasedRevision();

    /// The storage version, such as `3.7.0`; `3.5.0` until the cluster version is known.
    String storageVersion();

    /// The members after the newest applied entry, as new members must see them: with learners that
    /// only other members may have accepted.
    List<MemberRow> members();

    /// Promotes a learner to a voter, at this member or at the leader.
    ///
    /// @return a future with all members after the change; fails with a [kv.api.KvException] if the
    ///     promotion is refused
    CompletableFuture<List<MemberRow>> promote(CallContext call, long id);

    /// The handler for the lease requests of other members.
    LeaderLeases leaderLeases();

    /// Whether a leader is known.
    boolean hasLeader();

    /// Whether this member takes itself for the leader.
    boolean leads();

    /// Whether this member is a learner, which has no vote.
    boolean learner();

    /// Whether this member knows that it is a voter. A new member is at first in no member list.
    boolean votes();

    /// Whether this member has no vote, and another member may run etcd. etcd compares the hashes
    /// of learners too, and a difference would raise `CORRUPT` or refuse a voter's start.
    boolean withholdsHash();

    /// Whether authentication is enabled, as far as this member has applied the log.
    boolean isAuthEnabled();

    /// Whether a downgrade of the cluster is in progress.
    boolean downgrading();

    /// Names of the alarms that any member has raised, such as `NOSPACE`.
    SortedSet<String> alarms();

    /// The page [#HASHES_PATH], with the hashes that the latest compactions have computed.
    String compactionHashes();

    /// The page [#DIGESTS_PATH], with the digests of the latest compactions.
    String digests();

    /// The page [#LIVE_KEYS_PATH], with the checksums of the live keys at recent log indexes.
    String liveKeys();

    /// See [ReportedProgram#needsHashes()].
    boolean needsHashes();

    /// See [ReportedProgram#writesBackup()].
    boolean writesBackup();

    /// See [ReportedProgram#preference()].
    LeaderPreference leaderPreference();

    /// Reads at most one key, without checking permissions, to test whether reads succeed.
    ///
    /// @param serializable whether to read only the local state; otherwise the read is linearizable
    /// @return a future that completes when the read has succeeded, or fails with its error, at the
    ///     latest after the server's request timeout
    CompletableFuture<Void> probe(boolean serializable);

    /// Whether the member serves no data, because a majority contradicts that data.
    boolean withholdsData();

    /// Whether a majority had contradicted the member's data before this process began.
    boolean wasContradictedAtStart();

    /// Whether a snapshot from another member is replacing the state now.
    boolean isApplyingSnapshot();

    /// Checks that the member needs no restart. Reads wait while the key index of a snapshot is
    /// built, which takes minutes in a large store, and a restart would only repeat that work.
    default CompletableFuture<Void> probeLiveness() {
        return isApplyingSnapshot() ? CompletableFuture.completedFuture(null) : probe(true);
    }

    /// Completes when the other members know this one's name and addresses, and it can serve
    /// clients.
    CompletableFuture<Void> ready();

    /// Completes with the exception when a loop has failed. The member then serves no more
    /// requests.
    CompletableFuture<Throwable> failure();

    /// Tells the watchers where to resume. Called before the clients' connections are closed.
    ///
    /// @return a future that completes within a second, and waits for no client
    CompletableFuture<Void> reportWatchProgress();

    /// Stops the loops in order, commits applied entries to the storage engine and closes the
    /// files.
    @Override
    void close();
}
