package kv.admin.keys;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import kv.admin.frame.Blob;
import kv.admin.frame.Masks;
import kv.admin.frame.Refusal;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.access.AccessReader;
import kv.client.access.ReadableKeys;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySearch;
import kv.client.keys.KeySpace;
import kv.client.keys.Levels;
import kv.client.keys.SearchText;
import kv.client.keys.Separator;

/// Finds keys without reading them all: level by level, and by text with a time limit.
///
/// @param masks keys whose values must not be searched
/// @param rights for the reads that a live page repeats
record KeyTree(Masks masks, RightsCache rights) {

    private static final int MAX_ENTRIES = 100;
    private static final int MIN_ENTRIES = 10;
    private static final long LEVEL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MAX_OLD_NAMES = 50;
    private static final int MAX_FOUND = 100;
    private static final long SEARCH_NS = TimeUnit.SECONDS.toNanos(2);

    /// An entry of a level.
    ///
    /// @param name the key, or the common beginning of the keys in a folder
    /// @param folder whether it is a common beginning
    record Entry(Blob name, boolean folder) {
    }

    /// Entries of a level.
    ///
    /// @param revision the revision at which they were read
    /// @param next the value for `after` to get the next entries; missing if there are none
    record Level(long revision, List<Entry> entries, Optional<Blob> next) {
    }

    /// The names of a level, if they are text.
    ///
    /// @param complete whether there are no others
    record Names(List<String> names, boolean complete) {
    }

    /// @param revision the revision at which the keys were counted
    record Count(long count, long revision) {
    }

    /// Keys that contain a text.
    ///
    /// @param searched the number of keys that were looked at
    /// @param next the value for `after` to continue the search; missing if all were looked at
    record Matches(List<Blob> keys, long searched, Optional<Blob> next) {
    }

    /// @param revision the cluster's revision
    /// @param modified the revision that wrote the key; missing if none was named or found
    record Revision(long revision, Optional<Long> modified) {
    }

    /// Reads one key without its value, which is the cheapest call that needs a quorum.
    Revision revision(Visit visit) {
        Function<ByteString, RangeResponse> read = key -> KeySpace.of(visit.cluster())
                .range(KeyRange.key(key).request().setKeysOnly(true).build());
        boolean named = visit.values().has("key");
        RangeResponse found = named ? read.apply(visit.values().bytes("key"))
                : withCachedRights(visit, ranges -> read.apply(ranges.getFirst().start()));
        return new Revision(found.getHeader().getRevision(), found.getKvsList().stream()
                .filter(value -> named).map(KeyValue::getModRevision).findFirst());
    }

    Level level(Visit visit) {
        return read(visit, keys -> level(visit.values(), keys));
    }

    private static Level level(Values values, KeySpace keys) {
        String separator = values.has("separator") ? values.text("separator") : "/";
        if (separator.isEmpty()) {
            throw Refusal.invalid("The separator must have at least one character.");
        }
        var levels = new Levels(keys, values.bytes("prefix"),
                new Separator(ByteString.copyFromUtf8(separator)), values.number("revision", 0));
        if (values.has("after")) {
            levels.skipTo(values.bytes("after"));
        }
        List<Entry> entries = new ArrayList<>();
        long startNs = System.nanoTime();
        while (!isEnough(entries.size(), startNs) && levels.hasNext()) {
            kv.client.keys.Level level = levels.next();
            entries.add(new Entry(Blob.of(level.name()), level.folder()));
        }
        return new Level(levels.revision(), List.copyOf(entries),
                levels.hasNext() ? Optional.of(entries.getLast().name()) : Optional.empty());
    }

    /// Each large folder needs a read, for which etcd counts all the keys that follow.
    private static boolean isEnough(int entries, long startNs) {
        return entries >= (System.nanoTime() - startNs > LEVEL_NS ? MIN_ENTRIES : MAX_ENTRIES);
    }

    Names names(Visit visit) {
        var levels = new Levels(readable(visit), visit.values().bytes("prefix"),
                Separator.SLASH, 0);
        List<String> names = new ArrayList<>();
        while (names.size() < MAX_OLD_NAMES && levels.hasNext()) {
            ByteString name = levels.next().name();
            if (name.isValidUtf8()) {
                names.add(name.toStringUtf8());
            }
        }
        return new Names(List.copyOf(names), !levels.hasNext());
    }

    Count count(Visit visit) {
        RangeResponse counted = read(visit, keys -> keys.range(
                KeyRange.prefix(visit.values().bytes("prefix")).request().setCountOnly(true)
                        .build()));
        return new Count(counted.getCount(), counted.getHeader().getRevision());
    }

    Matches search(Visit visit) {
        Values values = visit.values();
        var search = new KeySearch(readable(visit), KeyRange.prefix(values.bytes("prefix"))
                .request().setKeysOnly(!values.flag("values")).build(),
                matcher(values), masks::hide);
        if (values.has("after")) {
            search.skipTo(values.bytes("after"));
        }
        long startNs = System.nanoTime();
        BooleanSupplier isTimeUp = () -> System.nanoTime() - startNs > SEARCH_NS;
        List<Blob> found = new ArrayList<>();
        do {
            search.next(MAX_FOUND - found.size(), isTimeUp).forEach(key -> found.add(Blob.of(key)));
        } while (search.hasMore() && found.size() < MAX_FOUND && !isTimeUp.getAsBoolean());
        return new Matches(found, search.searchedCount(),
                search.hasMore() ? Optional.of(Blob.of(search.lastKey())) : Optional.empty());
    }

    private static Predicate<ByteString> matcher(Values values) {
        try {
            return SearchText.matcher(
                    values.bytes("text"), values.flag("ignoreCase"), values.flag("regex"));
        } catch (IllegalArgumentException e) {
            throw Refusal.invalid("Change the search: " + e.getMessage() + ".");
        }
    }

    private <T> T read(Visit visit, Function<KeySpace, T> read) {
        if (visit.values().flag("repeated")) {
            return withCachedRights(visit, ranges ->
                    read.apply(ReadableKeys.narrowedTo(ConsistencyParameter.keys(visit), ranges)));
        }
        // Otherwise the next repetition could hide keys that this read shows.
        rights.forget(visit.user());
        return read.apply(readable(visit));
    }

    private <T> T withCachedRights(Visit visit, Function<List<KeyRange>, T> read) {
        return visit.user().isEmpty() ? read.apply(List.of(KeyRange.prefix(ByteString.EMPTY)))
                : rights.read(visit.user(),
                        () -> new AccessReader(visit.cluster()).readable(visit.user()), read);
    }

    /// An ordinary user gets the folders that lead to the keys of the user's roles.
    private static KeySpace readable(Visit visit) {
        return new ReadableKeys(ConsistencyParameter.keys(visit),
                () -> new AccessReader(visit.cluster()).readable(visit.user()));
    }
}
