package kv.plugin.api.v2.store;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.api.json.JsonOutput;
import kv.plugin.api.v2.json.EventJson;
import kv.plugin.api.v2.json.GoJson;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.Node;

/// Encodes and decodes the values of the stored keys, which have the same JSON format as the API's
/// responses. Stateless.
///
/// A v3 client could write other values to these keys. Values that cannot be decoded are ignored
/// with a warning.
final class StoredValues {

    private static final System.Logger LOG = System.getLogger(StoredValues.class.getName());
    private static final Gson GSON = new Gson();

    private StoredValues() {
    }

    /// The value of the log key.
    ///
    /// @param index the index of the last change
    /// @param events the events of the last transaction
    record LogValue(long index, List<Event> events) {
    }

    /// Encodes the value of a node. The path is not part of it, because the key contains it.
    static ByteString encode(Node node) {
        JsonOutput json = GoJson.output();
        EventJson.write(json, node.at(""));
        return UnsafeByteOperations.unsafeWrap(json.take());
    }

    static ByteString encode(LogValue log) {
        JsonOutput json = GoJson.output().beginObject()
                .name("index").value(log.index()).name("events").beginArray();
        for (Event event : log.events()) {
            EventJson.write(json, event, false);
        }
        return UnsafeByteOperations.unsafeWrap(json.endArray().endObject().take());
    }

    static Optional<Node> node(String path, ByteString value) {
        return read(path, value, json -> EventJson.node(json).at(path));
    }

    static Optional<LogValue> log(ByteString value) {
        return read("the log", value, json -> new LogValue(json.get("index").getAsLong(),
                json.getAsJsonArray("events").asList().stream().map(JsonElement::getAsJsonObject)
                        .map(EventJson::event).toList()));
    }

    private static <T> Optional<T> read(
            String what, ByteString value, Function<JsonObject, T> decode) {
        try {
            return Optional.of(decode.apply(GSON.fromJson(value.toStringUtf8(), JsonObject.class)));
        } catch (RuntimeException e) { // the JSON library has many kinds
            LOG.log(System.Logger.Level.WARNING, "the stored value of " + what
                    + " in the v2 API is not valid and is ignored: " + e.getMessage());
            return Optional.empty();
        }
    }
}
