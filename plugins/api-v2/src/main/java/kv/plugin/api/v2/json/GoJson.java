package kv.plugin.api.v2.json;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import kv.api.json.JsonOutput;

/// Writes JSON with the same escapes as Go. Stateless.
public final class GoJson {

    private static final int BEGIN_BYTES = 512;

    private GoJson() {
    }

    /// Begins a text.
    public static JsonOutput output() {
        return JsonOutput.htmlSafe(BEGIN_BYTES);
    }

    /// Returns the text of a value, without spaces.
    public static String of(Consumer<JsonOutput> content) {
        JsonOutput json = output();
        content.accept(json);
        return new String(json.take(), StandardCharsets.UTF_8);
    }
}
