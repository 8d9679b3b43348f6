package kv.client.diff;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.Iterator;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import kv.api.pb.mvccpb.KeyValue;

/// Compares the keys and values of two trees. It reads both at the same time and keeps only one key
/// of each, so trees can be large. Used by one thread.
public final class TreeDiff {

    private static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();

    private TreeDiff() {
    }

    /// A tree.
    ///
    /// @param keys its keys in their order
    /// @param prefix the beginning of all keys, which is not compared
    public record Tree(Iterator<KeyValue> keys, ByteString prefix) {

        private KeyValue next() {
            return keys.hasNext() ? keys.next() : KeyValue.getDefaultInstance();
        }

        private ByteString name(KeyValue pair) {
            return pair.getKey().substring(prefix.size());
        }
    }

    /// Finds the keys that are missing in one of the trees or have different values.
    ///
    /// @param differences receives them in the order of the keys
    public static void compare(Tree from, Tree to, Consumer<Difference> differences) {
        compare(from, to, (one, other) -> one.getValue().equals(other.getValue()), differences);
    }

    /// Finds the keys that are missing in one of the trees or are not the same.
    ///
    /// @param same compares a key that both trees have
    public static void compare(Tree from, Tree to, BiPredicate<KeyValue, KeyValue> same,
            Consumer<Difference> differences) {
        KeyValue first = from.next();
        KeyValue second = to.next();
        while (!first.getKey().isEmpty() || !second.getKey().isEmpty()) {
            int order = first.getKey().isEmpty() ? 1 : second.getKey().isEmpty() ? -1
                    : ORDER.compare(from.name(first), to.name(second));
            if (order < 0) {
                differences.accept(new Difference(
                        from.name(first), first, KeyValue.getDefaultInstance()));
            } else if (order > 0) {
                differences.accept(new Difference(
                        to.name(second), KeyValue.getDefaultInstance(), second));
            } else if (!same.test(first, second)) {
                differences.accept(new Difference(from.name(first), first, second));
            }
            first = order <= 0 ? from.next() : first;
            second = order >= 0 ? to.next() : second;
        }
    }
}
