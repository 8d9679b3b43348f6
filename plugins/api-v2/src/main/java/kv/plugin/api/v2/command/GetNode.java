package kv.plugin.api.v2.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.Event.Action;
import kv.plugin.api.v2.tree.Node;
import kv.plugin.api.v2.tree.Tree;

/// Reads a file, or a directory with its content, which is always sorted by path.
///
/// @param recursive whether to include the content of subdirectories
public record GetNode(String key, boolean recursive) implements Command {

    @Override
    public Event run(Draft draft) {
        Node node = draft.get(key);
        return event(node.shown(draft.nowNs(), content(node, draft)));
    }

    /// Reads a file, on any thread.
    ///
    /// @return empty unless [Tree#readFile] finds the file; then only [#run] knows the result
    public Optional<Event> readFile(Tree tree, long index, long nowNs) {
        return tree.readFile(key, index).map(file -> event(file.shown(nowNs, List.of())));
    }

    private static Event event(Node shown) {
        return new Event(Action.GET, shown, Optional.empty());
    }

    private List<Node> content(Node directory, Draft draft) {
        if (!directory.dir()) {
            return List.of();
        }
        List<Node> shown = new ArrayList<>();
        for (Node node : draft.content(directory.key())) {
            if (!node.hidden()) {
                shown.add(node.shown(draft.nowNs(), recursive ? content(node, draft) : List.of()));
            }
        }
        return shown;
    }
}
