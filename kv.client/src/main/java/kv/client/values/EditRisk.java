package kv.client.values;

import com.google.protobuf.ByteString;
import java.util.Optional;

/// Why a text editor may damage a value. The console edits no such value, and kvsh only if the user
/// insists.
public enum EditRisk {

    /// An object that Kubernetes has encoded in protobuf or encrypted, even a damaged one.
    KUBERNETES("This is a Kubernetes object in protobuf, or an encrypted one. A text editor breaks"
            + " it, and Kubernetes then cannot list the objects of its kind. Use kubectl edit."),
    /// Any other value that is not UTF-8, or has control characters.
    BINARY("This value is binary, and a text editor may damage it.");

    private static final ByteString ENCRYPTED = ByteString.copyFromUtf8("k8s:enc:");

    private final String explanation;

    EditRisk(String explanation) {
        this.explanation = explanation;
    }

    /// Returns the risk of editing a value; empty for text.
    public static Optional<EditRisk> of(ByteString value) {
        if (value.startsWith(KubernetesObject.MAGIC) || value.startsWith(ENCRYPTED)) {
            return Optional.of(KUBERNETES);
        }
        return ValueForms.isPrintable(value) ? Optional.empty() : Optional.of(BINARY);
    }

    /// Whole sentences for the user.
    public String explanation() {
        return explanation;
    }
}
