package kv.shell.command.history;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.client.history.KeyVersions;
import kv.client.history.RevisionPeriod;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import picocli.CommandLine.Option;

/// Selects the keys of `log` and `revert`: a key, a folder, or any range that `del` takes.
final class KeySelection {

    @Option(names = "--prefix", description = "all keys that start with KEY")
    private boolean prefix;

    @Option(names = "--from-key", description = "all keys from KEY on")
    private boolean fromKey;

    /// Returns the keys. A name that ends with `/` is a folder, unless a key has this name.
    KeyRange range(Invocation kvsh, List<String> names, RevisionPeriod period) {
        if (names.size() + (prefix ? 1 : 0) + (fromKey ? 1 : 0) > 2) {
            throw Invocation.badArguments("use only one of RANGE_END, --prefix and --from-key");
        }
        List<ByteString> keys = kvsh.place().keys(names).stream().map(TypedBytes::of).toList();
        ByteString key = keys.getFirst();
        // An empty variable in a script must not select all keys, or the whole current folder.
        if (names.getFirst().isEmpty() && !prefix && !fromKey) {
            throw Invocation.badArguments("the key is empty: for all keys, add --prefix");
        }
        if (keys.size() == 2) {
            return new KeyRange(key, keys.getLast());
        }
        if (fromKey && !key.isEmpty()) {
            return new KeyRange(key, KeyRange.prefix(ByteString.EMPTY).end());
        }
        boolean folder = prefix || key.isEmpty() || key.byteAt(key.size() - 1) == '/'
                && !exists(kvsh, key, 0) && !exists(kvsh, key, period.from());
        return folder ? KeyRange.prefix(key) : KeyRange.key(key);
    }

    /// Returns the flag that selects the same keys again, after a space; empty if there is none.
    String flag() {
        return prefix ? " --prefix" : fromKey ? " --from-key" : "";
    }

    private static boolean exists(Invocation kvsh, ByteString key, long revision) {
        return kvsh.connection().read(true, caller -> KeyVersions.at(
                KeySpace.of(caller), key, revision)).filter(found -> found.getCount() > 0)
                .isPresent();
    }
}
