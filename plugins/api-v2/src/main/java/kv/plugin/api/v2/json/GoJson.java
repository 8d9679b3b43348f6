package kv.plugin.api.v2.json;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/// Writes JSON with the same escapes as Go. Stateless.
public final class GoJson {

    private GoJson() {
    }

    /// Writes one JSON value.
    @FunctionalInterface
    public interface Content {

        /// Writes the value.
        void write(JsonWriter json) throws IOException;
    }

    /// Returns the text of a value, without spaces.
    public static String of(Content content) {
        var text = new StringWriter();
        try {
            content.write(new JsonWriter(text));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to memory", e);
        }
        // These characters occur only in strings. Gson's own option would also escape = and '.
        return text.toString().replace("<", "\\u003c").replace(">", "\\u003e")
                .replace("&", "\\u0026");
    }
}
