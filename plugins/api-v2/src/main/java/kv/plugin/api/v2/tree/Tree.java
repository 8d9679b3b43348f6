package kv.plugin.api.v2.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/// The committed nodes. Confined to one thread, except for [#readFile].
public final class Tree implements Lookup {

    private static final NavigableSet<String> NOTHING = new TreeSet<>();

    private final Map<String, Node> nodes = new ConcurrentHashMap<>(Map.of("", Node.ROOT));
    /// Paths of the nodes in each directory.
    private final Map<String, NavigableSet<String>> content = new HashMap<>();
    private final NavigableSet<Node> expiring = new TreeSet<>(
            Comparator.comparingLong(Node::expiresNs).thenComparing(Node::key));
    private volatile long index;

    /// @param index the index of the last change
    public Tree(long index) {
        this.index = index;
    }

    @Override
    public Node find(String key) {
        return nodes.get(key);
    }

    @Override
    public long index() {
        return index;
    }

    /// Finds a file as it was at an index that [#index] has returned. Any thread.
    ///
    /// @return empty if there is no such file, or if a later change has begun to replace it
    public Optional<Node> readFile(String key, long atIndex) {
        return Optional.ofNullable(nodes.get(key))
                .filter(node -> !node.dir() && node.modified() <= atIndex);
    }

    /// Sets the index of the last change, after all its nodes have been put or removed.
    public void advance(long newIndex) {
        index = newIndex;
    }

    /// Paths of the nodes in a directory, sorted.
    public NavigableSet<String> paths(String directory) {
        return content.getOrDefault(directory, NOTHING);
    }

    /// Adds or replaces a node.
    public void put(Node node) {
        Node before = nodes.put(node.key(), node);
        if (before == null) {
            content.computeIfAbsent(Keys.parent(node.key()), _ -> new TreeSet<>()).add(node.key());
        } else if (before.expiresNs() != 0) {
            expiring.remove(before);
        }
        if (node.expiresNs() != 0) {
            expiring.add(node);
        }
    }

    /// Removes a node, but not the nodes below it.
    public void remove(String key) {
        Node before = nodes.remove(key);
        if (before == null) {
            return;
        }
        String parent = Keys.parent(key);
        content.computeIfPresent(parent, (_, paths) -> {
            paths.remove(key);
            return paths.isEmpty() ? null : paths;
        });
        if (before.expiresNs() != 0) {
            expiring.remove(before);
        }
    }

    /// The node that expires next; empty if no node has an expiry time.
    public Optional<Node> nextToExpire() {
        return expiring.isEmpty() ? Optional.empty() : Optional.of(expiring.first());
    }

    /// Finds up to `limit` expired nodes, in the order in which they have expired.
    public List<Node> expired(long nowNs, int limit) {
        List<Node> expired = new ArrayList<>();
        for (Node node : expiring) {
            if (node.expiresNs() > nowNs || expired.size() == limit) {
                return expired;
            }
            expired.add(node);
        }
        return expired;
    }
}
