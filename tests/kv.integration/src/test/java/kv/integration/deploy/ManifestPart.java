package kv.integration.deploy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// A part of a YAML document.
///
/// @param value the parsed YAML map, list or scalar; null if the part is missing
record ManifestPart(Object value) {

    static List<ManifestPart> parse(String documents) {
        List<ManifestPart> all = new ArrayList<>();
        new Load(LoadSettings.builder().setSchema(new CoreSchema()).build())
                .loadAllFromString(documents).forEach(value -> all.add(new ManifestPart(value)));
        return all;
    }

    /// @param path the YAML keys that lead to a nested part, separated by dots
    ManifestPart at(String path) {
        Object part = value;
        for (String key : path.split("\\.")) {
            part = part instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return new ManifestPart(part);
    }

    boolean has(String path) {
        return at(path).value != null;
    }

    /// @return the integer at the path; 0 if it is missing, because Kubernetes omits zero values
    int number(String path) {
        return has(path) ? Integer.parseInt(text(path)) : 0;
    }

    String text(String path) {
        return at(path).value.toString();
    }

    List<ManifestPart> list(String path) {
        return at(path).value instanceof List<?> list
                ? list.stream().map(ManifestPart::new).toList() : List.of();
    }

    List<String> texts(String path) {
        return list(path).stream().map(item -> item.value.toString()).toList();
    }

    Map<String, String> map(String path) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (at(path).value instanceof Map<?, ?> map) {
            map.forEach((key, item) -> texts.put("" + key, "" + item));
        }
        return texts;
    }

    /// The item of a list that has this `name`.
    ManifestPart named(String path, String name) {
        return list(path).stream().filter(item -> item.text("name").equals(name))
                .findFirst().orElseThrow();
    }
}
