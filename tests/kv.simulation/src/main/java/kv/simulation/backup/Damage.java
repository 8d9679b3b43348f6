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
public final class Damage {

    private static final long MAX_HIDDEN_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int NEWEST_PIECES = 4;

    private final World world;
    private final Site site;
    private final SplittableRandom random;
    private final List<Harm> harms = new ArrayList<>();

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

    /// @param bytes the object's content before the damage
    /// @param absent whether the object is missing, so that a listing reveals the damage
    private record Harm(String name, byte[] bytes, boolean absent, long atNs) {
    }

    /// Creates an injector that does no damage until `inflict` is called.
    public Damage(Site site) {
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
        StoredPiece victim = victim(all);
        switch (kind) {
            case LOSE -> {
                world.trace().add("the target loses " + victim.name());
                takeAway(victim);
            }
            case CUT -> site.cut(victim.name(),
                    random.nextInt(1 + note(victim, false).bytes().length * 3 / 4));
            case HIDE -> hide(List.of(victim), victim.name());
            case HIDE_ALL -> hide(all, "all objects");
            case CUT_NEXT_SNAPSHOT -> site.cutNextSnapshot(true);
        }
    }

    /// Chooses the piece to damage, preferring those that a restore of the newest state needs.
    private StoredPiece victim(List<StoredPiece> all) {
        List<StoredPiece> newest = all.stream()
                .sorted(Comparator.comparingLong(StoredPiece::timeMs).reversed()).toList();
        return switch (random.nextInt(3)) {
            case 0 -> newest.stream().filter(StoredPiece::isSnapshot).findFirst()
                    .orElse(newest.getFirst());
            case 1 -> newest.get(random.nextInt(Math.min(NEWEST_PIECES, newest.size())));
            default -> newest.get(random.nextInt(newest.size()));
        };
    }

    private Harm note(StoredPiece piece, boolean absent) {
        harms.add(new Harm(piece.name(), site.stored().objects().get(piece.name()), absent,
                world.timeline().nowNs()));
        return harms.getLast();
    }

    private Harm takeAway(StoredPiece piece) {
        Harm harm = note(piece, true);
        site.remove(piece.name());
        return harm;
    }

    private void hide(List<StoredPiece> pieces, String what) {
        world.trace().add("the target hides " + what);
        List<Harm> hidden = pieces.stream().map(this::takeAway).toList();
        world.timeline().after(random.nextLong(MAX_HIDDEN_NS), () -> {
            world.trace().add("the target shows " + what + " again");
            harms.removeAll(hidden);
            hidden.stream().filter(harm -> !site.stored().objects().containsKey(harm.name()))
                    .forEach(harm -> site.put(harm.name(), harm.bytes()));
        });
    }

    /// How many objects were damaged before a time.
    long countBefore(long timeNs) {
        return harms.stream().filter(harm -> harm.atNs() < timeNs).count();
    }

    /// The backup's objects as they would be without the recent damage.
    ///
    /// @param listedNs objects that went missing before this time stay missing
    /// @param readNs damage of any kind from before this time is not undone
    NavigableMap<String, byte[]> undoneSince(long listedNs, long readNs) {
        NavigableMap<String, byte[]> objects = new TreeMap<>(site.stored().objects());
        for (Harm harm : harms.reversed()) {
            if (harm.atNs() >= readNs && (harm.absent() ? harm.atNs() >= listedNs
                    : objects.containsKey(harm.name()))) {
                objects.put(harm.name(), harm.bytes());
            }
        }
        return objects;
    }
}
