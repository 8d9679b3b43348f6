package kv.simulation.checker;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.simulation.world.World;
import kv.store.engine.CompactionDigest;
import kv.store.engine.EngineCommitter;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Checks that a compaction gives the same digest and leaves the same rows at all members, and
/// leaves no dead row. It reads only the rows, not the key index. Confined to the simulation's
/// thread.
public final class CompactionChecker {

    private static final byte[] FINISHED_COMPACTION_KEY =
            MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION);

    private final World world;
    private final Map<Long, CompactionDigest> digests = new HashMap<>();
    private final Map<Long, Integer> rowCountByCompaction = new HashMap<>();
    private final Map<Integer, Long> finishedByMachine = new HashMap<>();
    private boolean digestsIgnored;

    public CompactionChecker(World world) {
        this.world = world;
    }

    /// Turns off the comparison of digests, for a run in which a member's data differs on purpose.
    public void ignoreDigests() {
        digestsIgnored = true;
    }

    /// Checks a newly finished compaction, if there is one. Called after each turn of a member.
    public void check(int machine, EngineCommitter store) {
        long finished =
                MetaRows.revision(store.engine().get(Table.META, FINISHED_COMPACTION_KEY), -1);
        if (!Long.valueOf(finished).equals(finishedByMachine.put(machine, finished))) {
            store.hashes().digests().forEach(digest -> compare(machine, digest));
            int left = countRows(machine, store.engine(), finished);
            long scheduled = MetaRows.revision(store.engine()
                    .get(Table.META, MetaRows.key(MetaRows.SCHEDULED_COMPACT_REVISION)), -1);
            // A snapshot or a restart may show the next compaction half done.
            world.invariants().require(scheduled != finished
                            || rowCountByCompaction.computeIfAbsent(finished, _ -> left) == left,
                    "same compaction, same rows", () -> "m" + machine + " has " + left
                            + " rows up to " + finished
                            + ", not " + rowCountByCompaction.get(finished));
        }
    }

    private void compare(int machine, CompactionDigest own) {
        CompactionDigest first = digests.computeIfAbsent(own.compactRevision(), _ -> own);
        world.invariants().require(digestsIgnored || first.equals(own),
                "same compaction, same digest",
                () -> "m" + machine + " has " + own + ", but another had " + first);
    }

    private int countRows(int machine, StorageReads engine, long compacted) {
        Set<ByteString> keys = new HashSet<>();
        engine.scan(Table.KEY, new byte[0], RevisionKey.of(compacted + 1, 0), (row, value) -> {
            ByteString key = ByteString.copyFrom(KeyValueCodec.key(value));
            boolean dead = !keys.add(key)
                    || RevisionKey.tombstone(row) && RevisionKey.main(row) < compacted;
            world.invariants().require(!dead, "a compaction leaves no dead row",
                    () -> "m" + machine + " has compacted " + compacted + ", but has one of "
                            + key.toStringUtf8() + " at or before " + RevisionKey.main(row));
            return true;
        });
        return keys.size();
    }
}
