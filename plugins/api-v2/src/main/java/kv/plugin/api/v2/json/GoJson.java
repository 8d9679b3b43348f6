package kv.plugin.api.v2.json;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import kv.api.json.JsonOutput;

/// Writes JSON with the same escapes as Go. Stateless.
public final class GoJson {

    private static final int BEGIN_BYTES = 128;

    private GoJson() {
    }

    /// Begins a text.
    ///
    /// @param contentBytes the expected length of its nodes, if it has any
    public static JsonOutput output(long contentBytes) {
        return JsonOutput.htmlSafe(Math.toIntExact(BEGIN_BYTES + contentBytes));
    }

    /// Returns the text of a value, without spaces.
    public static String of(Consumer<JsonOutput> content) {
        JsonOutput json = output(0);
        content.accept(json);
        return new String(json.take(), StandardCharsets.UTF_8);
    }
}
