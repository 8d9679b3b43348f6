package kv.simulation.backup;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kv.api.spi.backup.BackupTarget;
import kv.member.config.BackupConfig;
import kv.member.loop.Clock;
import kv.server.plugin.backup.BackupKey;
import kv.server.plugin.backup.EncryptedBackupTarget;
import kv.simulation.world.World;

/// The objects at the backup's URL, which outlast all clusters of a run. Also records who has
/// written each object, and which are truncated. Confined to the simulation's thread.
public final class BackupSite {

    private final World world;
    private final FailingTarget failures;
    private final MapTarget stored = new MapTarget(new TreeMap<>());
    private final Map<String, ClusterGeneration> owners = new HashMap<>();
    private final Map<String, MemberTarget> writers = new HashMap<>();
    private final Set<String> truncatedNames = new HashSet<>();
    private boolean truncatesNextSnapshot;
    private boolean allEncrypted = true;
    private long changeCount;

    /// Creates a site without objects.
    public BackupSite(World world) {
        this.world = world;
        this.failures = new FailingTarget(world);
    }

    /// Creates the backup target for a member, with injected failures and the server's encryption.
    public BackupTarget connect(ClusterGeneration generation, BackupConfig config, Clock clock) {
        return new EncryptedBackupTarget(
                failures.wrap(new MemberTarget(generation, config.retentionMs(), clock)),
                config.keyFile().map(BackupKey::readAll).orElse(List.of()));
    }

    /// The injector that makes the members' requests fail or take long.
    public FailingTarget failures() {
        return failures;
    }

    /// Direct access to the stored objects, without injected failures.
    public MapTarget stored() {
        return stored;
    }

    World world() {
        return world;
    }

    /// The number of writes and deletions of objects so far.
    long changeCount() {
        return changeCount;
    }

    ClusterGeneration owner(String history) {
        return owners.get(history);
    }

    MemberTarget writer(String name) {
        return writers.get(name);
    }

    List<StoredPiece> pieces() {
        return stored.objects().keySet().stream().map(StoredPiece::of)
                .filter(piece -> !piece.isWithdrawal()).toList();
    }

    boolean isWithdrawn(StoredPiece piece) {
        return stored.objects().containsKey(piece.name() + StoredPiece.WITHDRAWN_SUFFIX);
    }

    boolean isIntact(StoredPiece piece) {
        return !truncatedNames.contains(piece.name());
    }

    List<StoredPiece> intactSnapshots() {
        return pieces().stream().filter(piece -> piece.isSnapshot() && isIntact(piece)).toList();
    }

    /// Records that an unencrypted object is stored.
    ///
    /// @return whether this is the first unencrypted object
    boolean recordUnencryptedObject() {
        boolean first = allEncrypted;
        allEncrypted = false;
        return first;
    }

    /// Stores an object for a member.
    void store(String name, byte[] bytes, MemberTarget writer) {
        StoredPiece piece = StoredPiece.of(name);
        world.trace().add("the backup gets " + name);
        ClusterGeneration owner = owners.computeIfAbsent(piece.history(), _ -> writer.generation());
        world.invariants().require(owner == writer.generation(), "one cluster a history",
                () -> name + " is added to the history of another cluster");
        writers.put(name, writer);
        put(name, bytes);
        truncatedNames.remove(name);
        if (piece.isSnapshot() && truncatesNextSnapshot) {
            truncatesNextSnapshot = false;
            truncate(name, bytes.length / 2);
        }
    }

    /// Sets whether the target confirms the next snapshot but keeps only half of it.
    void truncateNextSnapshot(boolean cuts) {
        truncatesNextSnapshot = cuts;
    }

    void truncate(String name, int length) {
        world.trace().add("the target cuts " + name + " to " + length + " bytes");
        put(name, Arrays.copyOf(stored.objects().get(name), length));
        truncatedNames.add(name);
    }

    void put(String name, byte[] bytes) {
        stored.objects().put(name, bytes);
        changeCount++;
    }

    void remove(String name) {
        stored.delete(name);
        changeCount++;
    }
}
