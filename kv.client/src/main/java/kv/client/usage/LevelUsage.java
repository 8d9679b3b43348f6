package kv.client.usage;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.Separator;

/// Adds up the keys and bytes of each level. A level is complete as soon as a key after it arrives,
/// so only the levels above the last key are in memory. Used by one thread.
public final class LevelUsage {

    private final Separator separator;
    private final int depth;
    private final Consumer<Usage> complete;
    private final Deque<Usage> open = new ArrayDeque<>();

    /// The size of a level. Immutable.
    ///
    /// @param name the beginning of all its keys
    /// @param keys the number of keys, with those of lower levels
    /// @param bytes the size of these keys and their current values
    public record Usage(ByteString name, long keys, long bytes) {

        private Usage plus(Usage more) {
            return new Usage(name, keys + more.keys, bytes + more.bytes);
        }
    }

    /// @param prefix the name of the highest level; all keys must begin with it
    /// @param depth the number of levels below the highest one
    /// @param complete receives each level, lower levels first
    public LevelUsage(
            ByteString prefix, Separator separator, int depth, Consumer<Usage> complete) {
        this.separator = separator;
        this.depth = depth;
        this.complete = complete;
        open.push(new Usage(prefix, 0, 0));
    }

    /// Adds a key. Keys must arrive in their order.
    public void add(KeyValue pair) {
        ByteString key = pair.getKey();
        while (!key.startsWith(open.peek().name())) {
            close();
        }
        while (open.size() <= depth) {
            int above = separator.folderLength(key, open.peek().name());
            ByteString level = separator.level(key, above);
            if (!separator.continues(level, above)) {
                break;
            }
            open.push(new Usage(level, 0, 0));
        }
        open.push(open.pop().plus(
                new Usage(key, 1, (long) key.size() + pair.getValue().size())));
    }

    private void close() {
        Usage ended = open.pop();
        complete.accept(ended);
        open.push(open.pop().plus(ended));
    }

    /// Completes all levels, the highest one last.
    public void end() {
        while (open.size() > 1) {
            close();
        }
        complete.accept(open.pop());
    }
}
