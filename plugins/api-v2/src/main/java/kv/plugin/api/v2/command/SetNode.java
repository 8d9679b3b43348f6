package kv.plugin.api.v2.command;

import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.Event.Action;
import kv.plugin.api.v2.tree.Value;

/// Creates a node, or replaces a file.
public record SetNode(String key, Content content) implements Command {

    @Override
    public Event run(Draft draft) {
        return NewNode.add(draft, Action.SET, key, content.refresh() ? kept(draft) : content, true);
    }

    /// Returns the content to write. For a refresh this contains the current value of the node,
    /// which must exist.
    private Content kept(Draft draft) {
        Value value = draft.get(key).value();
        return new Content(
                value == null ? Value.EMPTY : value, content.dir(), content.expiresNs(), true);
    }
}
