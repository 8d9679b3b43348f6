package kv.admin.keys;

import java.util.Optional;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Visit;
import kv.client.diff.ThreeWayMerge;
import kv.client.values.ValueForms;

/// The API calls for the console's value editor: merging texts and checking YAML. They neither read
/// nor change keys. Stateless.
final class Editing {

    private Editing() {
    }

    /// @param conflicts the number of places that both sides have changed, which are marked in the
    ///     text
    record Merged(String text, int conflicts) {
    }

    /// @param error why the text is not YAML; missing if it is valid
    record Checked(Optional<String> error) {
    }

    static Call merge() {
        return Call.query("keys/merge", "Joins two changes of a text, line by line.")
                .needs("base", Type.VALUE, "The text that both have changed.")
                .needs("yours", Type.VALUE, "One changed text.")
                .needs("theirs", Type.VALUE, "The other one.")
                .returns(Merged.class, visit -> {
                    ThreeWayMerge merge = ThreeWayMerge.of(
                            text(visit, "base"), text(visit, "yours"), text(visit, "theirs"));
                    return new Merged(merge.text(), merge.conflictCount());
                });
    }

    static Call checkYaml() {
        return Call.query("keys/check-yaml", "Says why a text is not YAML.")
                .needs("value", Type.VALUE, "The text.")
                .returns(Checked.class,
                        visit -> new Checked(ValueForms.yamlError(text(visit, "value"))));
    }

    private static String text(Visit visit, String name) {
        return visit.values().bytes(name).toStringUtf8();
    }
}
