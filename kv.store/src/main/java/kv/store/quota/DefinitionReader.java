package kv.store.quota;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kv.api.report.QuotaDefinition;
import kv.api.report.QuotasReport;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.Interval;
import kv.store.range.KeyReads;

/// Reads the stored definitions, and decides which are in force. The decision depends only on the
/// live keys, so all members agree, whatever part of the log they have seen. Confined to kvd-apply.
final class DefinitionReader {
    static final Interval KEYS = PrefixUsage.rangeOf(QuotaDefinition.KEY_PREFIX);
    private static final int MAX_KEYS = 2 * QuotaDefinition.MAX_QUOTAS;
    /// Each value may have to come from the disk, while log entries wait.
    private static final int MAX_READS_PER_SLICE = 32;

    /// In the order of their keys.
    private Map<Revision, Stored> stored = Map.of();
    /// The prefix of the first key beyond [#MAX_KEYS]; null if there is none.
    private String firstUnreadPrefix;

    private record Revision(long main, long sub) {
    }

    /// Has either a definition or a problem.
    private record Stored(
            String prefix, long createRevision, QuotaDefinition definition, String problem) {
    }

    void clear() {
        stored = Map.of();
    }

    int keyCount() {
        return stored.size();
    }

    /// Reads some of the definitions that have changed.
    ///
    /// @return whether all definitions are read
    boolean readSlice(KeyReads reads) {
        Map<Revision, Stored> current = new LinkedHashMap<>();
        int keyCount = 0;
        int readCount = 0;
        firstUnreadPrefix = null;
        IndexCursor cursor = reads.index().cursor(KEYS.from(), KEYS.to());
        while (cursor.next()) {
            Hit hit = cursor.at(reads.revision());
            if (hit == null) {
                continue;
            }
            if (keyCount == MAX_KEYS) {
                firstUnreadPrefix = prefixOf(hit);
                break;
            }
            keyCount++;
            var revision = new Revision(hit.main(), hit.sub());
            if (stored.containsKey(revision)) {
                current.put(revision, stored.get(revision));
            } else if (readCount < MAX_READS_PER_SLICE) {
                current.put(revision, read(reads, hit));
                readCount++;
            }
        }
        stored = current;
        return current.size() == keyCount;
    }

    private static Stored read(KeyReads reads, Hit hit) {
        // An oversized value is as invalid as an empty one, so it is not loaded.
        ByteString value = hit.valueBytes() > QuotaDefinition.MAX_VALUE_BYTES
                ? ByteString.EMPTY : reads.read(hit).value();
        try {
            var definition = QuotaDefinition.parse(ByteString.copyFrom(hit.key()), value);
            return new Stored(definition.prefix(), hit.create(), definition, null);
        } catch (IllegalArgumentException invalid) {
            return new Stored(prefixOf(hit), hit.create(), null, invalid.getMessage());
        }
    }

    private static String prefixOf(Hit hit) {
        int start = KEYS.from().length;
        int length = Math.min(hit.key().length - start, QuotaDefinition.MAX_PREFIX_BYTES);
        return new String(hit.key(), start, length, StandardCharsets.UTF_8);
    }

    /// Builds the table. Older definitions come first, so that a new key never displaces a quota.
    ///
    /// @param previous has the usage of the prefixes that need no new count
    QuotaTable table(long appliedIndex, QuotaTable previous) {
        List<Stored> oldestFirst = new ArrayList<>(stored.values());
        oldestFirst.sort(Comparator.comparingLong(Stored::createRevision));
        NavigableMap<String, PrefixQuota> accepted = new TreeMap<>();
        List<QuotasReport.Invalid> invalid = new ArrayList<>();
        for (Stored one : oldestFirst) {
            String problem = problemOf(one, accepted);
            if (problem == null) {
                PrefixQuota known = previous.find(one.prefix());
                PrefixUsage usage = known == null ? new PrefixUsage(one.prefix()) : known.usage();
                accepted.put(one.prefix(), new PrefixQuota(one.definition(), usage));
            } else {
                invalid.add(new QuotasReport.Invalid(one.prefix(), problem));
            }
        }
        if (firstUnreadPrefix != null) {
            invalid.add(new QuotasReport.Invalid(firstUnreadPrefix, "there are more than "
                    + MAX_KEYS + " definitions, so this one and all later keys are not read"));
        }
        List<PrefixQuota> quotas = new ArrayList<>(accepted.values());
        quotas.sort(Comparator.comparing(
                quota -> quota.usage().range().from(), Arrays::compareUnsigned));
        return new QuotaTable(appliedIndex, List.copyOf(quotas), List.copyOf(invalid));
    }

    /// Why a definition cannot join the accepted quotas; null if it can.
    private static String problemOf(Stored one, NavigableMap<String, PrefixQuota> accepted) {
        if (one.problem() != null) {
            return one.problem();
        }
        String[] neighbours = {accepted.floorKey(one.prefix()), accepted.ceilingKey(one.prefix())};
        for (String neighbour : neighbours) {
            if (neighbour != null && QuotaDefinition.overlap(neighbour, one.prefix())) {
                return "the prefix overlaps the older quota of " + neighbour;
            }
        }
        return accepted.size() < QuotaDefinition.MAX_QUOTAS
                ? null : "there are already " + QuotaDefinition.MAX_QUOTAS + " quotas";
    }
}
