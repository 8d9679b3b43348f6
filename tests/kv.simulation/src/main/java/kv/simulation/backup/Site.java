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
import kv.server.plugin.backup.Encryption;
import kv.simulation.world.World;

/// The objects at the backup's URL, which outlast all clusters of a run, and the truth about them:
/// who has written them, and which are cut. Confined to the simulation's thread.
public final class Site {

    private final World world;
    private final FailingTarget failures;
    private final MapTarget stored = new MapTarget(new TreeMap<>());
    private final Map<String, Generation> owners = new HashMap<>();
    private final Map<String, MemberTarget> writers = new HashMap<>();
    private final Set<String> cut = new HashSet<>();
    private boolean cutsNextSnapshot;
    private boolean allEncrypted = true;
    private long changes;

    /// Creates an empty one.
    public Site(World world) {
        this.world = world;
        this.failures = new FailingTarget(world);
    }

    /// The target as a member reaches it, with the encryption of the server.
    public BackupTarget connect(Generation generation, BackupConfig config, Clock clock) {
        return new Encryption(
                failures.before(new MemberTarget(generation, config.retentionMs(), clock)),
                config.keyFile().map(BackupKey::readAll).orElse(List.of()));
    }

    /// The failures of the requests.
    public FailingTarget failures() {
        return failures;
    }

    /// What is stored.
    public MapTarget stored() {
        return stored;
    }

    World world() {
        return world;
    }

    /// A number that grows with each change of the objects.
    long changes() {
        return changes;
    }

    Generation owner(String history) {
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
        return stored.objects().containsKey(piece.name() + StoredPiece.WITHDRAWN);
    }

    boolean isIntact(StoredPiece piece) {
        return !cut.contains(piece.name());
    }

    List<StoredPiece> intactSnapshots() {
        return pieces().stream().filter(piece -> piece.isSnapshot() && isIntact(piece)).toList();
    }

    /// Called for an object that is not encrypted.
    ///
    /// @return whether it is the first
    boolean noteClear() {
        boolean first = allEncrypted;
        allEncrypted = false;
        return first;
    }

    /// Stores an object for a member.
    void store(String name, byte[] bytes, MemberTarget writer) {
        StoredPiece piece = StoredPiece.of(name);
        world.trace().add("the backup gets " + name);
        Generation owner = owners.computeIfAbsent(piece.history(), _ -> writer.generation());
        world.invariants().require(owner == writer.generation(), "one cluster a history",
                () -> name + " is added to the history of another cluster");
        writers.put(name, writer);
        put(name, bytes);
        cut.remove(name);
        if (piece.isSnapshot() && cutsNextSnapshot) {
            cutsNextSnapshot = false;
            cut(name, bytes.length / 2);
        }
    }

    /// Makes the target confirm a snapshot of which it keeps only a part.
    void cutNextSnapshot(boolean cuts) {
        cutsNextSnapshot = cuts;
    }

    void cut(String name, int length) {
        world.trace().add("the target cuts " + name + " to " + length + " bytes");
        put(name, Arrays.copyOf(stored.objects().get(name), length));
        cut.add(name);
    }

    void put(String name, byte[] bytes) {
        stored.objects().put(name, bytes);
        changes++;
    }

    void remove(String name) {
        stored.delete(name);
        changes++;
    }
}
