package kv.plugin.api.v2.store;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kv.api.json.JsonOutput;
import kv.plugin.api.v2.json.EventJson;
import kv.plugin.api.v2.json.GoJson;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.Node;

/// Encodes and decodes the values of the stored keys, which have the same JSON format as the API's
/// responses. Confined to `kvd-v2`.
///
/// What this member writes comes back through its watch. So the values of the last transaction are
/// remembered, and the same bytes are not parsed.
///
/// A v3 client could write other values to these keys. Values that cannot be decoded are ignored
/// with a warning.
final class StoredValues {

    private static final System.Logger LOG = System.getLogger(StoredValues.class.getName());
    private static final Gson GSON = new Gson();

    private final Map<String, Encoded<Node>> writtenNodes = new HashMap<>();
    private Encoded<LogValue> writtenLog;

    private record Encoded<T>(T value, ByteString bytes) {
    }

    /// The value of the log key.
    ///
    /// @param index the index of the last change
    /// @param events the events of the last transaction
    record LogValue(long index, List<Event> events) {
    }

    /// Forgets the values that have been encoded.
    void forget() {
        writtenNodes.clear();
        writtenLog = null;
    }

    /// Encodes the value of a node. The path is not part of it, because the key contains it.
    ByteString encode(Node node) {
        JsonOutput json = GoJson.output(EventJson.expectedBytes(node));
        EventJson.write(json, node.at(""));
        ByteString bytes = UnsafeByteOperations.unsafeWrap(json.take());
        writtenNodes.put(node.key(), new Encoded<>(node, bytes));
        return bytes;
    }

    ByteString encode(LogValue log) {
        long expectedBytes = 0;
        for (Event event : log.events()) {
            expectedBytes += EventJson.expectedBytes(event);
        }
        JsonOutput json = GoJson.output(expectedBytes).beginObject()
                .name("index").value(log.index()).name("events").beginArray();
        for (Event event : log.events()) {
            EventJson.write(json, event, false);
        }
        writtenLog = new Encoded<>(
                log, UnsafeByteOperations.unsafeWrap(json.endArray().endObject().take()));
        return writtenLog.bytes();
    }

    Optional<Node> node(String path, ByteString value) {
        return known(writtenNodes.get(path), value)
                .or(() -> read(path, value, json -> EventJson.node(json).at(path)));
    }

    Optional<LogValue> log(ByteString value) {
        return known(writtenLog, value).or(() -> read("the log", value, StoredValues::logValue));
    }

    private static LogValue logValue(JsonObject json) {
        return new LogValue(json.get("index").getAsLong(),
                json.getAsJsonArray("events").asList().stream().map(JsonElement::getAsJsonObject)
                        .map(EventJson::event).toList());
    }

    /// Compares buffers, because `ByteString.equals` takes one byte at a time.
    private static <T> Optional<T> known(Encoded<T> written, ByteString value) {
        return written != null
                && written.bytes().asReadOnlyByteBuffer().equals(value.asReadOnlyByteBuffer())
                ? Optional.of(written.value()) : Optional.empty();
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
