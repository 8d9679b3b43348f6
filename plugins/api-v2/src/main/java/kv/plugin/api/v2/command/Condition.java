package kv.plugin.api.v2.command;

import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Node;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;
import kv.plugin.api.v2.tree.Value;

/// A condition that a file must meet, so that a command may change it.
///
/// @param value the required value; if empty, any value is accepted
/// @param index the required index of the file's last change; if 0, any index is accepted
public record Condition(String value, long index) {

    /// The condition that every file meets.
    public static final Condition NONE = new Condition("", 0);

    /// Whether this requires a value or an index.
    public boolean present() {
        return !equals(NONE);
    }

    /// Finds a file and checks the condition.
    ///
    /// @throws V2Failure if the file does not exist or does not meet the condition
    Node check(String key, Draft draft) {
        Node node = draft.get(key);
        if (node.dir()) {
            throw new V2Failure(V2Error.NOT_A_FILE, key, draft.index());
        }
        boolean sameValue = value.isEmpty() || Value.of(value).equals(node.value());
        boolean sameIndex = index == 0 || index == node.modified();
        if (sameValue && sameIndex) {
            return node;
        }
        String values = "[" + value + " != " + node.value() + "]";
        String indexes = "[" + Long.toUnsignedString(index) + " != " + node.modified() + "]";
        throw new V2Failure(V2Error.COMPARE_FAILED, sameIndex ? values
                : sameValue ? indexes : values + " " + indexes, draft.index());
    }
}
