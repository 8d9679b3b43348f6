package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.NoSuchElementException;
import kv.api.pb.mvccpb.KeyValue;

/// Lists a level of the keys, like a folder in a file system. Small lower levels share a read, and
/// large ones are skipped. So the time depends on the number of entries, not of keys. All reads see
/// the same revision. Used by one thread.
public final class Levels implements Iterator<Level> {

    private final KeyCursor cursor;
    private final ByteString prefix;
    private final Separator separator;
    /// The entry whose keys the cursor has yet to skip; null if none.
    private ByteString unskipped;
    /// The number of keys from the latest entry on.
    private long remainingCount;

    /// The number of keys of an entry, and whether it is the last one of its level.
    public record Extent(long keyCount, boolean last) {
    }

    /// @param prefix the beginning of all keys of the level; empty for all keys
    /// @param revision the revision to read; 0 for the current one
    public Levels(KeySpace keys, ByteString prefix, Separator separator, long revision) {
        this(new KeyCursor(keys, KeyRange.prefix(prefix), revision), prefix, separator);
    }

    private Levels(KeyCursor cursor, ByteString prefix, Separator separator) {
        this.cursor = cursor;
        this.prefix = prefix;
        this.separator = separator;
    }

    /// Skips all entries up to one, to continue an earlier list. Call it before the first entry.
    ///
    /// @param name the last entry of the earlier list
    public void skipTo(ByteString name) {
        unskipped = name;
    }

    /// The revision of the entries; 0 before the first one if none was requested.
    public long revision() {
        return cursor.revision();
    }

    /// Lists the folder that [#next] has just returned, with the same reads. The result is valid
    /// until the next call of this instance.
    public Levels open(Level folder) {
        return new Levels(cursor, folder.name(), separator);
    }

    /// Returns the number of keys of the entry that [#next] has last returned. It follows from the
    /// counts in the responses, so it needs no read of its own.
    public long countLatest() {
        skip();
        return remainingCount - cursor.remainingCount();
    }

    /// Measures the entry that [#next] has just returned, so that it can still be opened. That
    /// needs a read if the entry reaches beyond the keys that are already read.
    public Extent measureLatest() {
        KeyCursor after = cursor.branchAt(separator.after(unskipped, prefix.size()));
        return new Extent(remainingCount - after.remainingCount(), !hasKey(after));
    }

    private boolean hasKey(KeyCursor at) {
        return at.peek().filter(first -> first.getKey().startsWith(prefix)).isPresent();
    }

    private void skip() {
        if (unskipped != null) {
            cursor.skipTo(separator.after(unskipped, prefix.size()));
            unskipped = null;
        }
    }

    @Override
    public boolean hasNext() {
        skip();
        return hasKey(cursor);
    }

    @Override
    public Level next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        KeyValue first = cursor.peek().orElseThrow();
        remainingCount = cursor.remainingCount();
        unskipped = separator.level(first.getKey(), prefix.size());
        return new Level(unskipped, separator.continues(unskipped, prefix.size()), first);
    }
}
