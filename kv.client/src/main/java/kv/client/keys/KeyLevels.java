package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import kv.client.keys.Found.Name;

/// Finds how existing keys continue after a prefix, up to the next `/`. For example, with a million
/// keys below `/prod/` and `/staging/`, it finds these two names. It reads a few keys and then
/// skips the others that begin with the same name. So the time depends on the number of names, not
/// of keys.
public final class KeyLevels {

    /// Maximum number of names. A user would not read more.
    static final int MOST = 50;

    /// The reads grow to this size, so that small folders share one.
    private static final int MAX_READ_KEYS = 1_024;
    private static final ByteString ENDLESS = KeyPrefix.end(ByteString.EMPTY);

    private final ByteString prefix;
    private final ByteString end;
    private final Reader reader;
    private final Function<ByteString, String> text;
    private final List<ByteString> levels = new ArrayList<>();

    /// Reads keys in their order.
    public interface Reader {

        /// Returns the first keys of a range.
        ///
        /// @param end the exclusive end; a zero byte for the end of all keys
        List<ByteString> keys(ByteString from, ByteString end, int limit);
    }

    /// @param prefix the beginning of the keys; empty for all keys
    /// @param text turns the beginning of a key, which may have any bytes, into a name
    public KeyLevels(ByteString prefix, Reader reader, Function<ByteString, String> text) {
        this.text = text;
        this.prefix = prefix;
        this.end = KeyPrefix.end(prefix);
        this.reader = reader;
    }

    /// Searches until all names or [#MOST] names are found.
    ///
    /// @param progress receives the names found so far; returns false to end the search
    public void search(Predicate<Found> progress) {
        ByteString from = prefix.isEmpty() ? ENDLESS : prefix;
        int limit = MOST + 1;
        while (!from.equals(ENDLESS) || levels.isEmpty()) {
            List<ByteString> keys = reader.keys(from, end, limit);
            limit = Math.min(2 * limit, MAX_READ_KEYS);
            keys.forEach(this::add);
            if (keys.isEmpty()) {
                break;
            }
            if (levels.size() > MOST) {
                progress.test(found(common()));
                return;
            }
            if (!progress.test(found(prefix))) {
                return;
            }
            from = after(keys.getLast());
        }
        progress.test(new Found(names(), true, ""));
    }

    private void add(ByteString key) {
        ByteString level = Separator.SLASH.level(key, prefix.size());
        if (levels.isEmpty() || !levels.getLast().equals(level)) {
            levels.add(level);
        }
    }

    /// Returns the first key that can follow all keys of a level.
    private ByteString after(ByteString key) {
        return Separator.SLASH.after(
                Separator.SLASH.level(key, prefix.size()), prefix.size());
    }

    private Found found(ByteString common) {
        return new Found(names(), false, text.apply(common.isValidUtf8() ? common : prefix));
    }

    private List<Name> names() {
        return levels.stream().limit(MOST)
                .map(level -> new Name(text.apply(level), "",
                        !level.endsWith(Separator.SLASH.text())))
                .toList();
    }

    /// Returns the longest beginning that all keys with the prefix share, including those that were
    /// not read.
    private ByteString common() {
        ByteString common = common(levels.getFirst(), levels.getLast());
        while (common.size() > prefix.size()) {
            ByteString next = KeyPrefix.end(common);
            List<ByteString> others =
                    next.equals(ENDLESS) ? List.of() : reader.keys(next, end, 1);
            if (others.isEmpty()) {
                return common;
            }
            common = common(common, others.getFirst());
        }
        return prefix;
    }

    private static ByteString common(ByteString one, ByteString other) {
        int length = 0;
        while (length < Math.min(one.size(), other.size())
                && one.byteAt(length) == other.byteAt(length)) {
            length++;
        }
        return one.substring(0, length);
    }
}
