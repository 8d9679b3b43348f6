package kv.client.copy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.util.Set;
import kv.api.text.TextFileReader;

/// Reads the JSON objects of a file one by one, whether they follow each other, are in a list, or
/// in the list `kvs` of a response. Used by one thread.
final class JsonRecordReader {

    private static final String EXAMPLE = "{\"key\":\"/app/port\",\"value\":\"80\"}";
    private static final String OTHER_FORMAT =
            "import reads only JSON objects, not YAML, CSV or the plain output of get";
    private static final Set<String> RESPONSE_FIELDS = Set.of("header", "count", "more");

    private final JsonReader reader;
    private final IgnoredFields ignored;
    private boolean blank = true;
    private boolean inList;
    private boolean inResponse;

    /// @param ignored receives the unknown fields of responses
    JsonRecordReader(Reader file, IgnoredFields ignored) {
        this.ignored = ignored;
        reader = new JsonReader(file);
        // A stored value may be nested as deeply as Gson allows, and its record adds one level.
        reader.setNestingLimit(reader.getNestingLimit() + 1);
    }

    /// Reads an object; null at the end of the file.
    JsonObject next() throws IOException {
        try {
            return read();
        } catch (JsonParseException | IOException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            String reason = String.valueOf(cause.getMessage());
            if (reason.startsWith("End of input at line 1 column 1 ")) {
                return null;
            }
            if (reason.startsWith("Unpaired surrogate")) {
                throw new IOException(TextFileReader.INVALID_UTF8_MESSAGE + lineSuffix(), e);
            }
            if (cause instanceof MalformedJsonException || cause instanceof EOFException) {
                throw refusal(blank ? OTHER_FORMAT : "the JSON is malformed: " + reason
                        .replaceFirst("(?s) path \\$.*", "").replaceFirst(" line \\d+", "")
                        .replaceFirst("^Use JsonReader.* to accept malformed JSON", "Bad syntax"));
            }
            throw new IOException(reason, e);
        }
    }

    /// Creates the error for a file of another format. It shows a record that would be read.
    IOException refusal(String cause) {
        return new IOException(cause + lineSuffix() + ". An accepted record is " + EXAMPLE);
    }

    private JsonObject read() throws IOException {
        JsonObject object = null;
        while (object == null) {
            // Only lenient mode reads several top-level objects. Inside one, it accepts bad JSON.
            reader.setStrictness(inList ? Strictness.STRICT : Strictness.LENIENT);
            JsonToken token = reader.peek();
            reader.setStrictness(Strictness.STRICT);
            if (token == JsonToken.END_DOCUMENT) {
                return null;
            }
            blank = false;
            if (token == JsonToken.BEGIN_OBJECT) {
                reader.beginObject();
                object = readFields();
                object = object != null && isEmptyResponse(object) ? null : object;
            } else if (token == JsonToken.NULL && !inList) {
                reader.nextNull(); // jq prints that for the keys of an empty response
            } else if (token == JsonToken.BEGIN_ARRAY && !inList) {
                reader.beginArray();
                inList = true;
            } else if (token == JsonToken.END_ARRAY) {
                endList();
            } else {
                throw refusal(inList ? "an element of the list is not an object" : OTHER_FORMAT);
            }
        }
        return object;
    }

    /// etcdctl leaves out an empty list of keys, and a count of 0.
    private static boolean isEmptyResponse(JsonObject object) {
        return isHeader(object.get("header")) && object.entrySet().stream().allMatch(field ->
                field.getKey().equals("header") || field.getKey().matches("kvs|count|more")
                        && IgnoredFields.isEmpty(field.getValue()));
    }

    private static boolean isHeader(JsonElement field) {
        return field instanceof JsonObject header && header.keySet().stream().allMatch(name ->
                name.matches("(?i)cluster_?id|member_?id|revision|raft_?term"));
    }

    /// Reads the remaining fields of an object. Stops and returns null at the list `kvs` of a
    /// response, which may not fit in memory.
    private JsonObject readFields() throws IOException {
        JsonObject object = new JsonObject();
        while (reader.hasNext()) {
            String name = reader.nextName();
            if (!inList && name.equals("kvs") && reader.peek() == JsonToken.BEGIN_ARRAY) {
                inResponse = true;
                ignored.add(object, RESPONSE_FIELDS, this::lineSuffix);
                return null;
            }
            if (object.has(name)) {
                throw refusal("an object has the field " + IgnoredFields.quoted(name) + " twice");
            }
            object.add(name, JsonParser.parseReader(reader));
        }
        reader.endObject();
        return object;
    }

    private void endList() throws IOException {
        reader.endArray();
        JsonObject rest = inResponse ? readFields() : new JsonObject();
        ignored.add(rest, RESPONSE_FIELDS, this::lineSuffix);
        if (new JsonPrimitive(true).equals(rest.get("more"))) {
            throw new IOException("the response is incomplete" + lineSuffix()
                    + ": get it without --limit, or remove \"more\":true to use this part");
        }
        inList = false;
        inResponse = false;
    }

    /// Whether nothing but white space has been read.
    boolean isBlank() {
        return blank;
    }

    /// Whether the last object was in the list `kvs` of a range response.
    boolean inResponse() {
        return inResponse;
    }

    /// Returns the number of the current line, as a suffix for error messages.
    String lineSuffix() {
        String where = reader.toString();
        return " (" + where.substring(where.indexOf("line")).replaceFirst(" column.*", "") + ")";
    }
}
