package kv.client.syntax;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Finds the first mistake in JSON. Stateless.
final class JsonCheck {

    private JsonCheck() {
    }

    static Optional<SyntaxError> firstError(String text) {
        var reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        try {
            return firstDuplicate(reader)
                    .map(name -> SyntaxError.ofDuplicate(Syntax.JSON, line(reader), name));
        } catch (IOException e) {
            return Optional.of(new SyntaxError(Syntax.JSON, line(reader), problem(e)));
        }
    }

    private static Optional<String> firstDuplicate(JsonReader reader) throws IOException {
        Deque<Set<String>> openObjects = new ArrayDeque<>();
        while (reader.peek() != JsonToken.END_DOCUMENT) {
            switch (reader.peek()) {
                case BEGIN_OBJECT -> {
                    reader.beginObject();
                    openObjects.push(new HashSet<>());
                }
                case END_OBJECT -> {
                    reader.endObject();
                    openObjects.pop();
                }
                case NAME -> {
                    String name = reader.nextName();
                    if (!openObjects.element().add(name)) {
                        return Optional.of(name);
                    }
                }
                case BEGIN_ARRAY -> reader.beginArray();
                case END_ARRAY -> reader.endArray();
                case STRING -> reader.nextString(); // skipping would accept control characters
                default -> reader.skipValue();
            }
        }
        return Optional.empty();
    }

    /// Gson gives its position only as text: `JsonReader at line 1 column 2 path $`.
    private static int line(JsonReader reader) {
        return Integer.parseInt(reader.toString().split(" ", 5)[3]);
    }

    /// Rewords the messages that Gson addresses to programmers.
    private static String problem(IOException error) {
        String message = error.getMessage().replaceFirst("(?s) at line \\d+ column .*", "");
        if (message.startsWith("Use JsonReader")) {
            return "unexpected text; check the quotes and commas";
        }
        if (message.startsWith("Unescaped control")) {
            return "a string has no closing quote, or contains a control character";
        }
        return switch (message) {
            case "Unterminated object" -> "expected a comma or }";
            case "Unterminated array" -> "expected a comma or ]";
            case "End of input" -> "the text ends too early";
            default -> Character.toLowerCase(message.charAt(0)) + message.substring(1);
        };
    }
}
