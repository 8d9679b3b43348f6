package kv.member.consensus;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.ConfStates;
import kv.member.restore.PendingBump;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.LogStorage;
import kv.raft.model.NodeIds;
import kv.raft.model.SnapshotMeta;
import kv.store.file.RecoveryAdvice;
import kv.store.file.StoreRefusal;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.OpenedWal;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalState;

/// The log and ids with which a member starts, and the position of its storage engine.
///
/// As with etcd, the log of a new cluster begins with the initial members as committed conf changes
/// of term 1. The log of a member that joins a cluster begins empty.
///
/// @param memberId id of this member
/// @param clusterId id of its cluster
/// @param wal the log, positioned for appending
/// @param found content of the log after the entries that the engine has applied
/// @param applied position of the newest entry that the engine has applied
/// @param confState the membership at that entry
public record RecoveredLog(
        long memberId,
        long clusterId,
        Wal wal,
        WalContents found,
        WalPosition applied,
        ConfState confState) {

    private static final long FOUNDING_TERM = 1;

    /// Opens the log in a directory, or creates one for a new member. An existing log is not
    /// changed until [Wal#repair] is called or a record is added.
    ///
    /// @param engine the open storage engine, which has not been changed since it was opened
    /// @param bootstrap the initial state if there is no log
    /// @throws StoreRefusal when log and engine do not fit together, or the log is damaged
    public static RecoveredLog open(WalDirectory directory, StorageEngine engine,
            ClusterBootstrap bootstrap) {
        return open(directory, engine, bootstrap, Long.MAX_VALUE);
    }

    /// Opens the log, and keeps no more than `maxBytes` of committed entries in memory.
    public static RecoveredLog open(WalDirectory directory, StorageEngine engine,
            ClusterBootstrap bootstrap, long maxBytes) {
        WalPosition applied = appliedTo(engine);
        if (!directory.holdsLog()) {
            refuseEngineWithoutLog(directory, applied);
            found(directory, bootstrap);
        }
        OpenedWal opened = Wal.check(directory, applied, applied.index(), maxBytes);
        Metadata metadata = metadata(directory, opened.contents().metadata());
        return new RecoveredLog(metadata.getNodeID(), metadata.getClusterID(),
                opened.wal(), opened.contents(), applied, confState(engine));
    }

    /// Checks an engine against the log as `open` does, and changes neither.
    ///
    /// @throws StoreRefusal when they do not fit together, or the log is damaged
    public static void compare(WalDirectory directory, StorageEngine engine) {
        WalPosition applied = appliedTo(engine);
        if (directory.holdsLog()) {
            Wal.check(directory, applied, applied.index(), 0).wal().close();
        } else {
            refuseEngineWithoutLog(directory, applied);
        }
    }

    /// Changes the log so that the member restarts as a cluster of its own.
    ///
    /// @param bootstrap contains this member's peer URLs, in case its log does not
    /// @param firstCommand see [LogTail#beginTermsWith]
    public RecoveredLog forced(ClusterBootstrap bootstrap,
            LongFunction<Optional<InternalRaftRequest>> firstCommand) {
        return ForcedCluster.force(this, bootstrap, firstCommand);
    }

    /// Creates the log in the form in which the Raft core reads it.
    ///
    /// @param limitBytes limit for applied entries in memory
    public LogTail tail(long limitBytes) {
        WalState state = found.state();
        LogStorage.InitialState initial = new LogStorage.InitialState(
                new HardState(state.term(), state.vote(), state.commit()), confState);
        LogTail empty = new LogTail(initial,
                new SnapshotMeta(applied.index(), applied.term(), confState), List.of(),
                limitBytes);
        LogTail tail = LogTail.reachingBack(empty, found.earlier(), applied, List.of());
        tail.appendOnDisk(found.leftOnDisk());
        tail.append(WalLoop.decode(found.entries().stream()
                .filter(entry -> entry.index() > found.lastLeftOnDisk()).toList()));
        return tail;
    }

    /// Whether this member is the only voter. This is false if a log entry that the engine has not
    /// applied adds another voter.
    public boolean soleVoter() {
        return memberChanges().filter(step -> step.kind() == ConfChange.Kind.ADD_VOTER)
                .map(step -> NodeIds.of(step.nodeId())).reduce(confState.voters(), NodeIds::union)
                .equals(NodeIds.of(memberId));
    }

    /// Whether this member is the only voter once all entries of its log are applied.
    public boolean endsAlone() {
        Set<Long> voters = new HashSet<>();
        Arrays.stream(confState.voters().toArray()).forEach(voters::add);
        memberChanges().forEachOrdered(step -> {
            if (step.kind() == ConfChange.Kind.ADD_VOTER) {
                voters.add(step.nodeId());
            } else if (step.kind() == ConfChange.Kind.REMOVE) {
                voters.remove(step.nodeId());
            }
        });
        return voters.equals(Set.of(memberId));
    }

    /// Whether an entry that the engine has not applied gives this member a vote.
    public boolean grantsVote() {
        var grant = new ConfChange.Step(ConfChange.Kind.ADD_VOTER, memberId);
        return memberChanges().anyMatch(grant::equals);
    }

    /// The changes of members in the entries that the engine has not applied, in their order.
    public Stream<ConfChange.Step> memberChanges() {
        return found.entries().stream()
                .filter(entry -> entry.type() == EntryKind.CONF_CHANGE.ordinal())
                .map(entry -> ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content())
                        .change().steps().getFirst());
    }

    /// Whether the engine has data although no leader was ever elected, as after a restore by any
    /// tool.
    public boolean looksRestored() {
        return looksRestored(applied, found.state().term())
                || awaitsBump() && found.state().term() == PendingBump.LOG_TERM;
    }

    /// Whether the engine has restored data whose revision the first leader is yet to raise.
    public boolean awaitsBump() {
        return PendingBump.isAt(applied, confState);
    }

    /// See [#looksRestored()]; for the data of etcd.
    public static boolean looksRestored(WalPosition applied, long currentTerm) {
        return applied.index() > 0 && currentTerm <= FOUNDING_TERM;
    }

    /// Position of the newest entry in an engine.
    public static WalPosition appliedTo(StorageEngine engine) {
        long index = engine.lastCommit().consistentIndex();
        long term = MetaRows.number(engine.get(Table.META, MetaRows.key(MetaRows.TERM)), 0);
        return new WalPosition(index, index == 0 ? 0 : term);
    }

    private static void refuseEngineWithoutLog(WalDirectory directory, WalPosition applied) {
        if (applied.index() > 0) {
            throw new StoreRefusal(directory.path(), "contains no log, but the storage engine has"
                    + " applied entries up to " + applied.index(), RecoveryAdvice.FOR_MISSING_LOG);
        }
    }

    private static void found(WalDirectory directory, ClusterBootstrap bootstrap) {
        ByteString metadata = Metadata.newBuilder()
                .setNodeID(bootstrap.self().id())
                .setClusterID(bootstrap.clusterId())
                .build()
                .toByteString();
        if (bootstrap.joins()) {
            Wal.create(directory, metadata).close();
            return;
        }
        List<EncodedEntry> entries = new ArrayList<>();
        for (MemberRow member : bootstrap.members()) {
            entries.add(EncodedEntry.of(entries.size() + 1, FOUNDING_TERM,
                    EntryKind.CONF_CHANGE.ordinal(), ConfChanges.founding(member)));
        }
        Wal.create(directory, metadata, entries,
                new WalState(FOUNDING_TERM, 0, entries.size())).close();
    }

    private static Metadata metadata(WalDirectory directory, ByteString encoded) {
        try {
            return Metadata.parseFrom(encoded);
        } catch (InvalidProtocolBufferException e) {
            throw new StoreRefusal(directory.path(), "does not identify the member that wrote it",
                    RecoveryAdvice.FOR_DAMAGE);
        }
    }

    /// The membership at the newest entry in an engine.
    public static ConfState confState(StorageEngine engine) {
        byte[] row = engine.get(Table.META, MetaRows.key(MetaRows.CONF_STATE));
        Optional<ConfStateRow> stored = Optional.ofNullable(row).map(ConfStateRow::decode);
        return stored.map(ConfStates::of).orElse(ConfState.EMPTY);
    }
}
