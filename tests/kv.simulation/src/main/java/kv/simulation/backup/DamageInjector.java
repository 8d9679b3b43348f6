package kv.simulation.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import kv.simulation.world.World;

/// Deletes, truncates and hides backup objects whose writes the target has confirmed. It keeps
/// their original bytes, because a leader is not blamed for damage that it cannot have found yet.
/// Confined to the simulation's thread.
public final class DamageInjector {

    private static final long MAX_HIDDEN_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int NEWEST_PIECE_COUNT = 4;

    private final World world;
    private final BackupSite site;
    private final SplittableRandom random;
    private final List<DamagedObject> damagedObjects = new ArrayList<>();

    /// The kinds of damage.
    public enum Kind {
        LOSE, CUT,
        /// An object is neither listed nor found for a while.
        HIDE,
        /// All objects are hidden for a while, as below a mount point whose volume is unmounted.
        HIDE_ALL,
        /// The next snapshot is truncated as it is stored. The leader must notice this damage
        /// before it reports health.
        CUT_NEXT_SNAPSHOT
    }

    /// @param originalBytes the object's content before the damage
    /// @param absent whether the object is missing, so that a listing reveals the damage
    private record DamagedObject(String name, byte[] originalBytes, boolean absent, long atNs) {
    }

    /// Creates an injector that does no damage until `inflict` is called.
    public DamageInjector(BackupSite site) {
        this.world = site.world();
        this.site = site;
        this.random = world.random().split();
    }

    /// Damages the backup, unless it is empty.
    public void inflict(Kind kind) {
        List<StoredPiece> all = site.pieces();
        if (all.isEmpty()) {
            return;
        }
        StoredPiece victim = chooseVictim(all);
        switch (kind) {
            case LOSE -> {
                world.trace().add("the target loses " + victim.name());
                removeObject(victim);
            }
            case CUT -> site.truncate(victim.name(),
                    random.nextInt(1 + recordDamage(victim, false).originalBytes().length * 3 / 4));
            case HIDE -> hide(List.of(victim), victim.name());
            case HIDE_ALL -> hide(all, "all objects");
            case CUT_NEXT_SNAPSHOT -> site.truncateNextSnapshot(true);
        }
    }

    /// Chooses the piece to damage, preferring those that a restore of the newest state needs.
    private StoredPiece chooseVictim(List<StoredPiece> all) {
        List<StoredPiece> newest = all.stream()
                .sorted(Comparator.comparingLong(StoredPiece::timeMs).reversed()).toList();
        return switch (random.nextInt(3)) {
            case 0 -> newest.stream().filter(StoredPiece::isSnapshot).findFirst()
                    .orElse(newest.getFirst());
            case 1 -> newest.get(random.nextInt(Math.min(NEWEST_PIECE_COUNT, newest.size())));
            default -> newest.get(random.nextInt(newest.size()));
        };
    }

    private DamagedObject recordDamage(StoredPiece piece, boolean absent) {
        damagedObjects.add(new DamagedObject(piece.name(),
                site.stored().objects().get(piece.name()), absent, world.timeline().nowNs()));
        return damagedObjects.getLast();
    }

    private DamagedObject removeObject(StoredPiece piece) {
        DamagedObject harm = recordDamage(piece, true);
        site.remove(piece.name());
        return harm;
    }

    private void hide(List<StoredPiece> pieces, String what) {
        world.trace().add("the target hides " + what);
        List<DamagedObject> hidden = pieces.stream().map(this::removeObject).toList();
        world.timeline().after(random.nextLong(MAX_HIDDEN_NS), () -> {
            world.trace().add("the target shows " + what + " again");
            damagedObjects.removeAll(hidden);
            hidden.stream().filter(harm -> !site.stored().objects().containsKey(harm.name()))
                    .forEach(harm -> site.put(harm.name(), harm.originalBytes()));
        });
    }

    /// How many objects were damaged before a time.
    long countBefore(long timeNs) {
        return damagedObjects.stream().filter(harm -> harm.atNs() < timeNs).count();
    }

    /// The backup's objects as they would be without the recent damage.
    ///
    /// @param listedNs objects that went missing before this time stay missing
    /// @param readNs damage of any kind from before this time is not undone
    NavigableMap<String, byte[]> withoutRecentDamage(long listedNs, long readNs) {
        NavigableMap<String, byte[]> objects = new TreeMap<>(site.stored().objects());
        for (DamagedObject harm : damagedObjects.reversed()) {
            if (harm.atNs() >= readNs && (harm.absent() ? harm.atNs() >= listedNs
                    : objects.containsKey(harm.name()))) {
                objects.put(harm.name(), harm.originalBytes());
            }
        }
        return objects;
    }
}
