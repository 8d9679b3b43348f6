package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;

/// A range of keys, with the two fields that requests and permissions have. Immutable.
///
/// @param start the first key
/// @param end the exclusive end; empty for a single key, a zero byte for all keys from `start` on
public record KeyRange(ByteString start, ByteString end) {

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();

    /// A single key.
    public static KeyRange key(ByteString key) {
        return new KeyRange(key, ByteString.EMPTY);
    }

    /// All keys that start with `prefix`.
    public static KeyRange prefix(ByteString prefix) {
        return new KeyRange(prefix.isEmpty() ? ZERO : prefix, KeyPrefix.end(prefix));
    }

    /// Creates a request for the keys.
    public RangeRequest.Builder request() {
        return RangeRequest.newBuilder().setKey(start).setRangeEnd(end);
    }

    /// Describes the keys, such as `the keys that begin with /a/`. Bytes that are no text are
    /// replaced.
    public String inWords() {
        if (end.isEmpty()) {
            return start.toStringUtf8();
        }
        if (isEndless()) {
            return start.isEmpty() || start.equals(ZERO) ? "all keys"
                    : "all keys from " + start.toStringUtf8() + " on";
        }
        return KeyPrefix.end(start).equals(end)
                ? "the keys that begin with " + start.toStringUtf8()
                : "the keys from " + start.toStringUtf8() + " to before " + end.toStringUtf8();
    }

    /// Whether every key of this range is in at least one of the others.
    public boolean isCovered(Collection<KeyRange> others) {
        List<KeyRange> sorted = others.stream()
                .sorted(Comparator.comparing(KeyRange::start, ORDER)).toList();
        ByteString covered = lowest();
        for (KeyRange other : sorted) {
            if (ORDER.compare(other.lowest(), covered) > 0) {
                return false;
            }
            if (other.isEndless()) {
                return true;
            }
            covered = ORDER.compare(other.next(), covered) > 0 ? other.next() : covered;
            if (!isEndless() && ORDER.compare(covered, next()) >= 0) {
                return true;
            }
        }
        return false;
    }

    /// Whether the two ranges have a key in common.
    public boolean meets(KeyRange other) {
        return isBelowEndOf(other) && other.isBelowEndOf(this);
    }

    /// Returns the keys of this range that are in at least one of the others, as ranges in
    /// ascending order that do not overlap.
    public List<KeyRange> within(Collection<KeyRange> others) {
        List<KeyRange> parts = new ArrayList<>();
        KeyRange rest = this;
        for (KeyRange other : others.stream()
                .sorted(Comparator.comparing(KeyRange::start, ORDER)).toList()) {
            if (rest.meets(other)) {
                ByteString first = Collections.max(List.of(rest.lowest(), other.lowest()), ORDER);
                if (other.isEndless() || !isEndless() && ORDER.compare(next(), other.next()) <= 0) {
                    parts.add(new KeyRange(first, end));
                    break;
                }
                parts.add(new KeyRange(first, other.end.isEmpty() ? other.end : other.next()));
                rest = new KeyRange(other.next(), end);
            }
        }
        return parts;
    }

    private boolean isBelowEndOf(KeyRange other) {
        return other.isEndless() || ORDER.compare(lowest(), other.next()) < 0;
    }

    private boolean isEndless() {
        return end.equals(ZERO);
    }

    /// The lowest key; no key is empty, so a range from the empty one starts at the zero byte.
    private ByteString lowest() {
        return start.isEmpty() ? ZERO : start;
    }

    /// The first key after the range.
    private ByteString next() {
        return end.isEmpty() ? start.concat(ZERO) : end;
    }
}
