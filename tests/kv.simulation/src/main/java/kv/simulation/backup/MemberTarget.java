package kv.simulation.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.member.loop.Clock;

/// The backup target of one running member, which passes its requests to the [BackupSite]. It
/// checks that the member stores nothing unencrypted beside an encrypted backup, and has each
/// deletion checked. Confined to the simulation's thread.
final class MemberTarget implements BackupTarget {

    private static final byte[] ENCRYPTION_MAGIC = "KVDENC01".getBytes(StandardCharsets.US_ASCII);

    private final ClusterGeneration generation;
    private final BackupSite site;
    private final long retentionMs;
    private final Clock clock;
    /// The pieces that the member has read since it last wrote a log piece, each with the time of
    /// the first read.
    private final Map<StoredPiece, Long> readAtMs = new HashMap<>();
    private final List<InheritedRetention> inheritedRetentions = new ArrayList<>();
    /// The latest time that the member's clock has shown. The member may act on that time even if
    /// the clock was set back since.
    private long latestClockMs;
    /// Whether the member's last listing of `histories/` contained an intact object.
    private boolean hasListedIntactObject;

    /// The retention of an earlier writer whose history this member has continued.
    private record InheritedRetention(String history, long retentionMs, long sinceMs) {
    }

    MemberTarget(ClusterGeneration generation, long retentionMs, Clock clock) {
        this.generation = generation;
        this.site = generation.site();
        this.retentionMs = retentionMs;
        this.clock = clock;
    }

    ClusterGeneration generation() {
        return generation;
    }

    private long nowMs() {
        latestClockMs = Math.max(latestClockMs, clock.unixMs());
        return latestClockMs;
    }

    @Override
    public void write(String name, Content content) throws IOException {
        byte[] bytes = MapTarget.bytes(content);
        // A member whose listing is empty cannot know that a key is needed, and others may continue
        // its history. So only the first unencrypted object is checked.
        if (!isEncrypted(bytes) && site.recordUnencryptedObject()) {
            site.world().invariants().require(!hasListedIntactObject, "encryption", () -> name
                    + " is stored in clear, although the member has listed an encrypted backup");
        }
        inheritRetention(StoredPiece.of(name));
        site.store(name, bytes, this);
    }

    private void inheritRetention(StoredPiece written) {
        if (written.isSnapshot() || written.isWithdrawal()) {
            return;
        }
        readAtMs.keySet().stream().filter(read -> read.history().equals(written.history())
                        && !read.isSnapshot() && read.lastIndex() == written.firstIndex() - 1)
                .max(Comparator.comparingLong(StoredPiece::timeMs))
                .filter(read -> site.writer(read.name()) != this).ifPresent(read -> {
                    inheritedRetentions.removeIf(promise ->
                            promise.history().equals(read.history()));
                    inheritedRetentions.add(new InheritedRetention(read.history(),
                            site.writer(read.name()).retentionMs, readAtMs.get(read)));
                });
        readAtMs.clear();
    }

    private static boolean isEncrypted(byte[] bytes) {
        return Arrays.equals(Arrays.copyOf(bytes, ENCRYPTION_MAGIC.length), ENCRYPTION_MAGIC);
    }

    @Override
    public InputStream read(String name) throws IOException {
        InputStream in = site.stored().read(name);
        readAtMs.putIfAbsent(StoredPiece.of(name), clock.unixMs());
        return in;
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) {
        nowMs();
        List<StoredObject> found = site.stored().list(prefix, after, limit);
        if (prefix.equals("histories/")) {
            hasListedIntactObject =
                    found.stream().anyMatch(one -> site.isIntact(StoredPiece.of(one.name())));
        }
        return found;
    }

    @Override
    public void delete(String name) {
        site.world().trace().add("the backup loses " + name);
        StoredPiece piece = StoredPiece.of(name);
        if (piece.isWithdrawal()) {
            site.remove(name);
            return;
        }
        long nowMs = nowMs();
        // The member's shorter retention applies only after the earlier writer's has passed.
        long keptMs = inheritedRetentions.stream()
                .filter(promise -> promise.history().equals(piece.history())
                        && nowMs < promise.sinceMs() + promise.retentionMs())
                .mapToLong(InheritedRetention::retentionMs).reduce(retentionMs, Math::max);
        new DeletionChecker(site, generation, nowMs - keptMs).delete(piece);
    }
}
