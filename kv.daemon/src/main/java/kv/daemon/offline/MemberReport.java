package kv.daemon.offline;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.Table;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.MemberTables;
import kv.member.cluster.Membership;
import kv.member.cluster.UnlistedMember;
import kv.member.offline.StoppedMemberState;
import kv.member.offline.takeover.EtcdFiles;
import kv.member.storage.ReadOnlyEngine;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.rows.TableRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.store.wal.SalvagedLog;

/// What the files of a stopped member of kvd or etcd say about it, as far as they are readable.
///
/// @param engine name of kvd's storage engine; empty for etcd, or if it is unknown
/// @param data the stored state; empty if it cannot be read from engine, database or log
/// @param log what is readable of the log
/// @param problems why something is missing from the report
record MemberReport(boolean ofEtcd, Optional<String> engine, Optional<State> data, SalvagedLog log,
        List<String> problems) {

    /// @param storedIndex the applied index in the engine or etcd's database; empty if the engine
    ///     is damaged
    /// @param committedIndex index up to which the entries are known to be committed
    /// @param storageVersion empty before 3.6
    record State(Optional<Long> storedIndex, long committedIndex, Membership members,
            String storageVersion) {

        static State of(
                TableRows tables, Optional<Long> stored, long committed, Membership members) {
            return new State(stored, committed, members,
                    tables.get(Table.META, MetaRows.key(MetaRows.STORAGE_VERSION))
                            .map(ClusterRows::version).orElse(""));
        }
    }

    /// Builds the report from the files of a stopped member.
    static MemberReport of(StoppedDirectory member, EngineOptions options, Providers providers)
            throws IOException {
        if (member.isEtcdDirectory()) {
            return ofEtcd(member);
        }
        List<String> problems = new ArrayList<>();
        try (ReadOnlyEngine engine = member.engine(options, providers)) {
            return ofKvd(member, Optional.of(engine.engine()), problems);
        } catch (StorageException | IOException | UnlistedMember unreadable) {
            problems.add(unreadable.getMessage());
        } catch (StoreRefusal unreadable) {
            problems.add(unreadable.finding());
        }
        try {
            return ofKvd(member, Optional.empty(), problems);
        } catch (StoreRefusal | UnlistedMember again) {
            return new MemberReport(false, member.directory().engine(), Optional.empty(),
                    SalvagedLog.read(member.log()), problems);
        }
    }

    private static MemberReport ofKvd(
            StoppedDirectory member, Optional<StorageEngine> engine, List<String> problems) {
        StoppedMemberState state =
                StoppedMemberState.read(engine.orElseGet(EmptyEngine::new), member.log(), false);
        TableRows tables = TableRows.load(state.rows());
        State data = State.of(tables, engine.map(_ -> state.enginePosition().index()),
                state.appliedPosition().index(),
                new Cluster(tables, new LearnerLimit(1)).membership());
        // Without a readable engine, read the log alone: a mismatch is not the log's fault.
        SalvagedLog log = engine.isPresent() ? state.log() : SalvagedLog.read(member.log());
        problems.addAll(log.damage());
        if (engine.isPresent()) {
            state.describeLostEntries().ifPresent(problems::add);
        }
        return new MemberReport(
                false, member.directory().engine(), Optional.of(data), log, problems);
    }

    private static MemberReport ofEtcd(StoppedDirectory member) throws IOException {
        SalvagedLog log = SalvagedLog.read(member.log());
        List<String> problems = new ArrayList<>(log.damage());
        Optional<State> data = Optional.empty();
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, member.database())) {
            TableRows tables = TableRows.load(new BoltRows(file));
            long index = MetaRows.number(tables.get(
                    Table.META, MetaRows.key(MetaRows.CONSISTENT_INDEX)).orElse(null), 0);
            data = Optional.of(State.of(
                    tables, Optional.of(index), index, members(member, tables, problems)));
        } catch (BoltDamage damaged) {
            problems.add(damaged.getMessage());
        }
        return new MemberReport(true, Optional.empty(), data, log, problems);
    }

    private static Membership members(
            StoppedDirectory member, TableRows tables, List<String> problems) throws IOException {
        try {
            return new EtcdFiles(DiskFiles.INSTANCE, member.directory().snapDirectory())
                    .members(member.log());
        } catch (StoreRefusal refused) {
            problems.add("the members are those in the database, which may be outdated, because "
                    + refused.finding());
            return MemberTables.listedMembers(tables);
        }
    }

    /// The highest index that is known to be committed.
    long commitIndex() {
        return Math.max(log.state().commit(), data.map(State::committedIndex).orElse(0L));
    }

    /// The members by ascending id; none if they are unknown.
    List<MemberRow> members() {
        return data.map(known -> known.members().members()).orElse(List.of());
    }
}
