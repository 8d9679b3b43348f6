package kv.plugin.api.v2.store;

import com.google.protobuf.ByteString;
import java.util.Optional;

/// The names of the v3 keys that store the v2 tree. They are a data format: later versions must
/// still read them.
///
/// | Key | Value |
/// |---|---|
/// | `_kvd/v2/log` | the index of the last change and the events of the last transaction |
/// | `_kvd/v2/keys/PATH` | a file or directory |
/// | `_kvd/v2/bumped` | empty; a restore that bumps the revision writes it at the new revision |
final class StoredKeys {

    private static final String ALL_TEXT = "_kvd/v2/";
    private static final String NODES_TEXT = ALL_TEXT + "keys";

    /// The prefix of all keys.
    static final ByteString ALL = ByteString.copyFromUtf8(ALL_TEXT);

    /// The first key after all keys with the prefix.
    static final ByteString END = ByteString.copyFromUtf8("_kvd/v20");

    /// The log key, which every transaction changes.
    static final ByteString LOG = ByteString.copyFromUtf8(ALL_TEXT + "log");

    /// The marker of the last revision bump.
    static final ByteString BUMPED = ByteString.copyFromUtf8(ALL_TEXT + "bumped");

    private StoredKeys() {
    }

    /// Returns the key in which a node is stored.
    static ByteString node(String path) {
        return ByteString.copyFromUtf8(NODES_TEXT + path);
    }

    /// Returns the lower bound of the keys of all nodes below a directory.
    static ByteString inside(String directory) {
        return ByteString.copyFromUtf8(NODES_TEXT + directory + "/");
    }

    /// Returns the upper bound (exclusive) of the keys of all nodes below a directory. In ASCII,
    /// `0` follows the slash.
    static ByteString afterInside(String directory) {
        return ByteString.copyFromUtf8(NODES_TEXT + directory + "0");
    }

    /// Returns the path of the node that is stored in a key; empty if the key does not store a
    /// node.
    static Optional<String> path(ByteString key) {
        String text = key.toStringUtf8();
        return text.startsWith(NODES_TEXT + "/")
                ? Optional.of(text.substring(NODES_TEXT.length())) : Optional.empty();
    }
}
