package kv.member.offline.takeover;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import kv.member.cluster.Membership;
import kv.member.cluster.version.ApplyDeviation.Feature;
import kv.member.consensus.RecoveredLog;
import kv.member.consensus.apply.Alarms;
import kv.store.auth.AuthState;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.rows.TableRows;
import kv.store.schema.AuthRows;
import kv.store.schema.KeyValueCodec;
import kv.store.wal.WalDirectory;

/// What a takeover would find in a directory of etcd, which may be running. Nothing is changed or
/// locked. Immutable.
public final class TakeoverPreview {

    /// The key index needs at most this much for a key, besides the key itself.
    private static final int INDEX_BYTES_PER_KEY = 60;
    private static final int MAX_ATTEMPTS = 5;

    private final TakeoverPlan plan;
    private final Set<Feature> features;
    private final long keyIndexBytes;
    private final boolean isRestoredWithoutUsers;

    private TakeoverPreview(TakeoverPlan plan, BoltFile database, boolean running) {
        this.plan = plan;
        TableRows tables = TableRows.load(new BoltRows(database));
        features = features(tables);
        isRestoredWithoutUsers = AuthState.of(tables).userNames().isEmpty()
                && RecoveredLog.looksRestored(plan.member().at(), plan.member().currentTerm());
        if (!running) {
            database.check();
        }
        keyIndexBytes = keyIndexBytes(database, running);
    }

    /// Makes the checks with which a takeover begins.
    ///
    /// @param running whether etcd uses the directory. Then the pages of its database are not all
    ///     checked. Concurrent writes can look like damage, so a refusal counts only if it occurs
    ///     twice in a row
    /// @throws StoreRefusal if the takeover would be refused, for another reason than space
    public static TakeoverPreview read(FileAccess files, Path root, WalDirectory log,
            StorageProvider provider, boolean running) throws IOException {
        String previous = "";
        for (int attempt = 1; ; attempt++) {
            try {
                return of(files, TakeoverPlan.read(files, root, log, provider, running), running);
            } catch (StoreRefusal refusal) {
                if (!running || attempt == MAX_ATTEMPTS || refusal.getMessage().equals(previous)) {
                    throw refusal;
                }
                previous = refusal.getMessage();
            }
        }
    }

    private static TakeoverPreview of(FileAccess files, TakeoverPlan plan, boolean running)
            throws IOException {
        try (BoltFile database = BoltFile.open(files, plan.member().database())) {
            return new TakeoverPreview(plan, database, running);
        } catch (BoltDamage damaged) {
            throw DatabaseMark.unreadable(plan.member().database(), damaged);
        }
    }

    /// The features that are active in these tables.
    public static Set<Feature> features(TableRows tables) {
        Set<Feature> on = EnumSet.noneOf(Feature.class);
        if (tables.get(Table.AUTH, AuthRows.enabledKey()).filter(AuthRows::enabled).isPresent()) {
            on.add(Feature.USERS);
        }
        if (new Alarms(tables).raised(AlarmType.NOSPACE)) {
            on.add(Feature.NOSPACE);
        }
        return Set.copyOf(on);
    }

    /// Estimates the size of the key index. Counts each revision as a separate key, so that no key
    /// must be remembered.
    private static long keyIndexBytes(BoltFile database, boolean running) {
        AtomicLong bytes = new AtomicLong();
        try {
            new BoltRows(database).scan(Table.KEY, new byte[0], null, (key, value) -> {
                // Add a quarter, because the leaves and pages of the index are not full.
                bytes.addAndGet(KeyValueCodec.key(value).length * 5L / 4 + INDEX_BYTES_PER_KEY);
                return true;
            });
        } catch (BoltDamage rewritten) {
            // A running etcd reuses the pages of the newest revisions, which are read last.
            if (!running) {
                throw rewritten;
            }
        }
        return bytes.get();
    }

    /// The id of this member.
    public long memberId() throws InvalidProtocolBufferException {
        return Metadata.parseFrom(plan.member().metadata()).getNodeID();
    }

    /// The members at the end of the log.
    public Membership members() {
        return plan.member().latest();
    }

    /// The features that are active in etcd's data: authentication and the `NOSPACE` alarm.
    public Set<Feature> features() {
        return features;
    }

    /// Whether etcdutl has restored data without users, and no member has run on it.
    public boolean isRestoredWithoutUsers() {
        return isRestoredWithoutUsers;
    }

    /// An upper estimate of the heap that the key index needs.
    public long keyIndexBytes() {
        return keyIndexBytes;
    }

    /// Checks the free space.
    ///
    /// @return the bytes that are needed
    /// @throws StoreRefusal if there is too little
    public long requireSpace(FileAccess files, Path root) throws IOException {
        plan.requireSpace(files, root);
        return plan.neededBytes();
    }
}
