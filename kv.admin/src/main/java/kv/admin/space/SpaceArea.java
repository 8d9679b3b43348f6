package kv.admin.space;

import java.util.Comparator;
import java.util.List;
import kv.admin.cluster.Rights;
import kv.admin.frame.Area;
import kv.admin.frame.Blob;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.keys.KeyRange;
import kv.client.keys.Separator;
import kv.client.usage.FolderSpaceUsage;

/// The console's page `/space` and its API calls. Stateless.
public final class SpaceArea {

    private static final int MAX_FOLDERS = 200;

    /// The bytes of keys and values in a folder.
    ///
    /// @param keys the number of current keys
    /// @param history the bytes of replaced and deleted values
    record Folder(Blob name, long keys, long values, long history) {
    }

    /// @param history a lower bound for the bytes of the key's earlier values
    record Key(Blob name, long history) {
    }

    /// @param bytes the size of the key and its current value
    record LargeKey(Blob name, long bytes) {
    }

    /// @param folders the folders below the prefix, the largest first
    /// @param omitted whether there are more folders than those listed
    /// @param longest the keys with the most history
    /// @param narrowed whether only the keys that the user may read were counted
    record Usage(Folder total, List<Folder> folders, boolean omitted, List<Key> longest,
            boolean mostlyHistory, List<LargeKey> largest, boolean narrowed) {
    }

    /// Returns the page's definition with its API calls.
    public Area area() {
        return Area.of("space", "Space", Call.read("space", "Adds up the current values and the"
                + " history of each folder. Reads all of them.")
                .takes("prefix", Type.KEY, "The beginning of the keys.")
                .returns(Usage.class, SpaceArea::usage),
                QuotaCalls.list(), QuotaCalls.set(), QuotaCalls.remove());
    }

    private static Usage usage(Visit visit) {
        KeyRange all = KeyRange.prefix(visit.values().bytes("prefix"));
        try {
            return usage(visit, List.of(all), false);
        } catch (KvException refusal) {
            List<KeyRange> parts = refusal.status() == StatusCode.PERMISSION_DENIED
                    ? all.within(Rights.readable(visit)) : List.of();
            if (parts.isEmpty()) {
                throw refusal;
            }
            return usage(visit, parts, true);
        }
    }

    private static Usage usage(Visit visit, List<KeyRange> parts, boolean narrowed) {
        FolderSpaceUsage space = FolderSpaceUsage.read(visit.patientCluster(),
                new FolderSpaceUsage.Scope(visit.values().bytes("prefix"), Separator.SLASH, 1),
                parts, unused -> { });
        return new Usage(folder(space.total()), space.folders().stream().map(SpaceArea::folder)
                .sorted(Comparator.comparingLong(folder -> -folder.values() - folder.history()))
                .limit(MAX_FOLDERS).toList(),
                space.hasMoreFolders() || space.folders().size() > MAX_FOLDERS,
                space.longestHistories().stream()
                        .map(key -> new Key(Blob.of(key.name()), key.changes())).toList(),
                space.isMostlyHistory(),
                space.largestKeys().stream()
                        .map(key -> new LargeKey(Blob.of(key.key()), key.bytes())).toList(),
                narrowed);
    }

    private static Folder folder(FolderSpaceUsage.Folder folder) {
        return new Folder(Blob.of(folder.name()), folder.keyCount(), folder.valueBytes(),
                folder.historyBytes());
    }
}
