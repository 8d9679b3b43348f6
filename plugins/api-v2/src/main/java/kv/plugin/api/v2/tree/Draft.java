package kv.plugin.api.v2.tree;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// The tree with the changes of a few commands that are not committed yet. Each event gets its own
/// index. Confined to one thread.
public final class Draft implements Lookup {

    private final Tree tree;
    private final long nowNs;
    /// The changed nodes by path; an empty value stands for a deleted node.
    private final Map<String, Optional<Node>> changes = new LinkedHashMap<>();
    private final List<Event> events = new ArrayList<>();
    private long valueBytes;
    private Optional<String> removedTree = Optional.empty();

    /// @param nowNs the current time in nanoseconds since 1970
    public Draft(Tree tree, long nowNs) {
        this.tree = tree;
        this.nowNs = nowNs;
    }

    @Override
    public Node find(String key) {
        Optional<Node> changed = changes.get(key);
        return changed == null ? tree.find(key) : changed.orElse(null);
    }

    @Override
    public long index() {
        return tree.index() + events.size();
    }

    /// The index of the next event.
    public long nextIndex() {
        return index() + 1;
    }

    /// The current time, in nanoseconds since 1970.
    public long nowNs() {
        return nowNs;
    }

    /// The nodes in a directory, sorted by path.
    public List<Node> content(String directory) {
        List<Node> content = new ArrayList<>();
        for (String path : paths(directory)) {
            Node node = find(path);
            if (node != null) {
                content.add(node);
            }
        }
        return content;
    }

    private SortedSet<String> paths(String directory) {
        if (changes.isEmpty()) {
            return tree.paths(directory);
        }
        SortedSet<String> paths = new TreeSet<>(tree.paths(directory));
        changes.keySet().stream().filter(key -> Keys.parent(key).equals(directory))
                .forEach(paths::add);
        return paths;
    }

    /// Whether a directory is empty.
    public boolean isEmpty(String directory) {
        return tree.paths(directory).stream().allMatch(key -> find(key) == null)
                && changes.entrySet().stream().noneMatch(change -> change.getValue().isPresent()
                        && Keys.parent(change.getKey()).equals(directory));
    }

    /// Adds or replaces a node.
    public void put(Node node) {
        valueBytes += node.dir() ? 0 : node.value().sizeBytes();
        changes.put(node.key(), Optional.of(node));
    }

    /// Removes a file or an empty directory.
    public void remove(String key) {
        changes.put(key, Optional.empty());
    }

    /// Deletes a directory with everything in it. This must be the only change of a draft.
    public void removeTree(String directory) {
        if (!changes.isEmpty()) {
            throw new IllegalStateException("a directory is removed after other changes");
        }
        removedTree = Optional.of(directory);
    }

    /// Adds the event that describes a change.
    public Event add(Event event) {
        events.add(event);
        return event;
    }

    /// The changed nodes by path; an empty value stands for a deleted node.
    public Map<String, Optional<Node>> changes() {
        return changes;
    }

    /// The events, in order.
    public List<Event> events() {
        return events;
    }

    /// The path of the directory that is deleted with everything in it, if there is one.
    public Optional<String> removedTree() {
        return removedTree;
    }

    /// Total length of all new values, as JSON.
    public long valueBytes() {
        return valueBytes;
    }
}
