package kv.client.keys;

import com.google.protobuf.ByteString;

/// The text that divides keys into levels, such as `/`. Immutable.
///
/// @param text at least one byte
public record Separator(ByteString text) {

    /// The separator of most clusters.
    public static final Separator SLASH = new Separator(ByteString.copyFromUtf8("/"));

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /// Checks the text.
    public Separator {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("a separator needs at least one character");
        }
    }

    /// Shortens a key to end after the first separator that follows a prefix. A separator at the
    /// beginning of the key does not count.
    ///
    /// @param prefix length of the prefix in bytes
    public ByteString level(ByteString key, int prefix) {
        for (int i = Math.max(prefix, 1); i <= key.size() - text.size(); i++) {
            if (key.byteAt(i) == text.byteAt(0)
                    && key.substring(i, i + text.size()).equals(text)) {
                return key.substring(0, i + text.size());
            }
        }
        return key;
    }

    /// Returns the length of the folder that a key is in at the depth of a prefix. For the key
    /// `/a/b`, that is `/a/` with both `/a` and `/a/`.
    public int folderLength(ByteString key, ByteString prefix) {
        boolean open = !prefix.isEmpty() && !prefix.endsWith(text);
        return prefix.size() + (open && key.substring(prefix.size()).startsWith(text)
                ? text.size() : 0);
    }

    /// Whether other keys can begin with a name that [#level] has returned.
    ///
    /// @param prefix length of the prefix in bytes
    public boolean continues(ByteString level, int prefix) {
        return level.endsWith(text) && level.size() - text.size() >= Math.max(prefix, 1);
    }

    /// Completes the name that a user has typed for a copy or a rename. As with files, a key goes
    /// into a name that ends with the separator, and a folder stays a folder.
    ///
    /// @param single whether `from` is one key, and not a folder
    public ByteString newName(ByteString from, ByteString typed, boolean single) {
        if (single) {
            return typed.endsWith(text) ? typed.concat(from.substring(folder(from).size())) : typed;
        }
        return typed.isEmpty() || typed.endsWith(text) ? typed : typed.concat(text);
    }

    /// Shortens a key to end after its last separator; empty if it has none.
    public ByteString folder(ByteString key) {
        int end = key.size();
        while (end > 0 && !key.substring(0, end).endsWith(text)) {
            end--;
        }
        return key.substring(0, end);
    }

    /// Returns the first key that can follow all keys of a level.
    ///
    /// @param prefix length of the prefix in bytes
    ByteString after(ByteString level, int prefix) {
        return continues(level, prefix) ? KeyPrefix.end(level) : level.concat(ZERO);
    }
}
