package kv.shell.render;

import com.google.gson.JsonNull;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Writes maps, lists, texts, numbers, booleans and null as JSON without blanks.
public final class JsonText {

    private static final int PIECE_CHARS = 8192;

    private final StringWriter text = new StringWriter();
    private final JsonWriter json = new JsonWriter(text);
    private final Consumer<String> pieces;

    private JsonText(Consumer<String> pieces) {
        this.pieces = pieces;
        json.setStrictness(Strictness.LENIENT); // accepts NaN
    }

    /// Returns the text of a small value.
    public static String of(Object value) {
        StringBuilder whole = new StringBuilder();
        write(value, whole::append);
        return whole.toString();
    }

    /// Hands over the text in pieces, so that it need not fit into memory. Only a long text is cut,
    /// and only after an element of a list.
    static void write(Object value, Consumer<String> pieces) {
        try {
            JsonText writer = new JsonText(pieces);
            writer.add(value);
            writer.endPiece();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(Object value) throws IOException {
        switch (value) {
            case Map<?, ?> object -> addObject(object);
            case List<?> list -> addList(list);
            case Number number -> json.value(number);
            case Boolean flag -> json.value(flag);
            case JsonNull _ -> json.nullValue();
            case null -> json.nullValue();
            default -> json.value(value.toString());
        }
    }

    private void addObject(Map<?, ?> object) throws IOException {
        json.beginObject();
        for (Map.Entry<?, ?> field : object.entrySet()) {
            json.name(field.getKey().toString());
            add(field.getValue());
        }
        json.endObject();
    }

    private void addList(List<?> list) throws IOException {
        json.beginArray();
        for (Object element : list) {
            add(element);
            if (text.getBuffer().length() >= PIECE_CHARS) {
                endPiece();
            }
        }
        json.endArray();
    }

    private void endPiece() {
        pieces.accept(text.toString());
        text.getBuffer().setLength(0);
    }
}
