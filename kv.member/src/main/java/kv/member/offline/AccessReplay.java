package kv.member.offline;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.raft.model.EntryKind;
import kv.store.auth.AuthState;
import kv.store.bolt.EngineLoader;
import kv.store.mvcc.MvccOptions;
import kv.store.rows.TableRows;
import kv.store.wal.EncodedEntry;

/// Computes only the users and roles after some log entries. They depend on no key or lease, so
/// that needs neither the memory nor the time of a whole replay. Used by one thread.
public final class AccessReplay {

    private static final Set<Table> TABLES =
            EnumSet.of(Table.AUTH, Table.AUTH_ROLES, Table.AUTH_USERS);

    private final OverlayEngine engine = new OverlayEngine(new EmptyEngine());
    private final EngineLoader loader = new EngineLoader(engine);
    private long index;
    /// Null while rows are added.
    private LogReplay log;

    /// Begins with the state at a log index, whose rows are passed to [#addRow].
    public AccessReplay(long index) {
        this.index = index;
    }

    /// Begins with a copy of the state at a log index.
    public static AccessReplay of(StorageReads state, long index) {
        var replay = new AccessReplay(index);
        TABLES.forEach(table -> state.scan(table, new byte[0], null, (key, value) -> {
            replay.loader.row(table, key, value);
            return true;
        }));
        return replay;
    }

    /// A replay that continues independently of this one.
    public AccessReplay copy() {
        log();
        return of(engine, index);
    }

    /// Takes a row of the first state, if it describes users or roles.
    public void addRow(Table table, byte[] key, Slice value) {
        if (TABLES.contains(table)) {
            loader.row(table, key, value);
        }
    }

    /// The index of the newest entry that the state reflects.
    public long index() {
        return index;
    }

    /// Applies the entries after [#index()] that concern users or roles. Entries may be missing.
    ///
    /// @throws IOException if an entry is no command
    public void apply(List<EncodedEntry> entries) throws IOException {
        for (EncodedEntry entry : entries) {
            if (entry.index() > index) {
                if (changesAccess(entry)) {
                    log().apply(List.of(entry));
                }
                index = entry.index();
            }
        }
    }

    /// Reads only the numbers of the outer fields, which is fast for any size and depth. Those of
    /// users and roles begin at 1000, and end where those of the cluster begin.
    private static boolean changesAccess(EncodedEntry entry) throws IOException {
        if (entry.type() != EntryKind.NORMAL.ordinal()) {
            return false;
        }
        CodedInputStream fields = CodedInputStream.newInstance(entry.content());
        for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            if (number >= InternalRaftRequest.AUTH_ENABLE_FIELD_NUMBER
                    && number < InternalRaftRequest.CLUSTER_VERSION_SET_FIELD_NUMBER) {
                return number != InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER;
            }
            fields.skipField(tag);
        }
        return false;
    }

    private LogReplay log() {
        if (log == null) {
            loader.finish(new EngineLoader.Contents(Set.of(), List.of(), index));
            log = new LogReplay(engine, MvccOptions.defaults().withValueCacheBytes(0));
        }
        return log;
    }

    /// Describes the access that an earlier state grants, and this one no longer does.
    public List<String> withdrawnSince(AccessReplay earlier) {
        return WithdrawnAccess.between(earlier.users(), users());
    }

    private AuthState users() {
        log();
        return AuthState.of(TableRows.load(engine));
    }
}
