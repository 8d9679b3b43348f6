package kv.plugin.api.v2.command;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.Event.Action;
import kv.plugin.api.v2.tree.Keys;
import kv.plugin.api.v2.tree.Node;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;

/// Adds a node, and the directories in its path that do not exist yet. Stateless.
final class NewNode {

    /// Each directory is stored with its whole path, so the cost of a key is its length times its
    /// depth. A listing also needs stack for each level.
    private static final int MAX_DEPTH = 128;
    private static final int MAX_DIRECTORY_CHARS = 1 << 20;

    private NewNode() {
    }

    /// Adds the node.
    ///
    /// @param replace whether to replace an existing file
    /// @throws V2Failure if the node exists, or if a part of its path is a file
    static Event add(Draft draft, Action action, String key, Content content, boolean replace) {
        Command.requireBelowRoot(key, draft);
        requireDirectories(draft, key);
        Node before = draft.find(key);
        if (before != null && !replace) {
            throw new V2Failure(V2Error.KEY_EXISTS, key, draft.index());
        }
        if (before != null && before.dir()) {
            throw new V2Failure(V2Error.NOT_A_FILE, key, draft.index());
        }
        if (before == null && key.chars().filter(c -> c == '/').count() > MAX_DEPTH) {
            throw new V2Failure(V2Error.INVALID_FIELD,
                    "the key has more than " + MAX_DEPTH + " levels", draft.index());
        }
        long index = draft.nextIndex();
        addDirectories(draft, key, index);
        Node node = content.dir() ? Node.directory(key, content.expiresNs(), index)
                : Node.file(key, content.value(), content.expiresNs(), index);
        draft.put(node);
        return draft.add(new Event(action, node.shownAt(draft.nowNs(), index),
                Optional.ofNullable(before).map(old -> old.shownAt(draft.nowNs(), old.modified())),
                content.refresh()));
    }

    private static void requireDirectories(Draft draft, String key) {
        for (int end = key.indexOf('/', 1); end > 0; end = key.indexOf('/', end + 1)) {
            Node node = draft.find(key.substring(0, end));
            if (node == null) {
                return;
            }
            if (!node.dir()) {
                throw new V2Failure(V2Error.NOT_A_DIRECTORY, node.key(), draft.index());
            }
        }
    }

    private static void addDirectories(Draft draft, String key, long index) {
        Deque<String> missing = new ArrayDeque<>();
        long chars = 0;
        for (String path = Keys.parent(key); draft.find(path) == null; path = Keys.parent(path)) {
            chars += path.length();
            if (chars > MAX_DIRECTORY_CHARS) {
                throw new V2Failure(V2Error.INVALID_FIELD,
                        "the paths of the key's new directories exceed 1 MiB", draft.index());
            }
            missing.push(path);
        }
        missing.forEach(path -> draft.put(Node.directory(path, 0, index)));
    }
}
