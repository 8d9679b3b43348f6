package kv.client.values;

import com.google.gson.JsonElement;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A readable view of a Kubernetes object that is stored as protobuf, or as JSON if it is a custom
/// resource. Like `kubectl`, it hides `metadata.managedFields`, which is often longer than the
/// rest. Immutable.
public final class KubernetesView {

    private static final String METADATA = "metadata";
    private static final String MANAGED_FIELDS = "managedFields";
    /// Fields that change whenever others do, and are therefore reported only if no other field has
    /// changed.
    private static final List<String> BOOKKEEPING_PATHS =
            List.of("metadata.generation", "metadata.managedFields");

    private final Map<?, ?> fields;

    private KubernetesView(Map<?, ?> fields) {
        this.fields = fields;
    }

    /// Decodes a value; empty if it is no Kubernetes object. JSON counts as one only if it has
    /// `managedFields`.
    public static Optional<KubernetesView> of(ByteString value) {
        return ofProtobuf(value).or(() -> Optional.of(value)
                .filter(json -> json.toString(StandardCharsets.ISO_8859_1).contains(MANAGED_FIELDS))
                .flatMap(ValueForms::parsed).filter(JsonElement::isJsonObject)
                .map(json -> new KubernetesView((Map<?, ?>) ValueForms.plain(json)))
                .filter(KubernetesView::hasManagedFields));
    }

    /// Decodes a value; empty unless it has Kubernetes' protobuf format.
    public static Optional<KubernetesView> ofProtobuf(ByteString value) {
        return KubernetesObject.decode(value).map(KubernetesView::new);
    }

    boolean hasManagedFields() {
        return fields.get(METADATA) instanceof Map<?, ?> metadata
                && metadata.containsKey(MANAGED_FIELDS);
    }

    /// Writes the object as YAML, with or without its `managedFields`.
    public String yaml(boolean managedFields) {
        Map<Object, Object> shown = new LinkedHashMap<>(fields);
        if (!managedFields && fields.get(METADATA) instanceof Map<?, ?> all) {
            Map<?, ?> metadata = new LinkedHashMap<>(all);
            metadata.remove(MANAGED_FIELDS);
            shown.put(METADATA, metadata);
        }
        return YamlText.of(shown);
    }

    /// Returns the paths of the fields that differ, such as `spec.containers[0].image`. Those in
    /// the metadata come last.
    public List<String> changesSince(KubernetesView earlier) {
        List<String> all = changes("", earlier.fields, fields)
                .sorted(Comparator.comparing(path -> path.startsWith(METADATA))).toList();
        List<String> telling =
                all.stream().filter(path -> !BOOKKEEPING_PATHS.contains(path)).toList();
        return telling.isEmpty() ? all : telling;
    }

    private static Stream<String> changes(String path, Object from, Object to) {
        if (from instanceof Map<?, ?> before && to instanceof Map<?, ?> after) {
            return Stream.concat(after.keySet().stream(), before.keySet().stream()).distinct()
                    .flatMap(name -> changes(path + (path.isEmpty() ? "" : ".") + name,
                            before.get(name), after.get(name)));
        }
        if (from instanceof List<?> before && to instanceof List<?> after
                && before.size() == after.size() && !BOOKKEEPING_PATHS.contains(path)) {
            return IntStream.range(0, after.size()).boxed()
                    .flatMap(i -> changes(path + "[" + i + "]", before.get(i), after.get(i)));
        }
        return Objects.equals(from, to) ? Stream.empty() : Stream.of(path);
    }
}
