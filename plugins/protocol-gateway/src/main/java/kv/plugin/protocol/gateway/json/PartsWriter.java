package kv.plugin.protocol.gateway.json;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import java.util.List;
import kv.api.json.JsonOutput;
import kv.api.json.MessageJson;

/// Writes a message that arrives in parts as one JSON object. Each part has some of the fields, in
/// the order of their numbers; the elements of a repeated field may be spread over several parts.
public final class PartsWriter {

    private final JsonOutput json = JsonOutput.of(ResponseWriter.BEGIN_BYTES).beginObject();
    /// The repeated field whose array is not closed yet; null if there is none.
    private FieldDescriptor open;

    /// Returns the text of the next part.
    public byte[] part(MessageLite part) {
        ((Message) part).getAllFields().forEach(this::write);
        return json.take();
    }

    /// Returns the text after the last part.
    public byte[] end() {
        closeArray();
        return json.endObject().take();
    }

    private void write(FieldDescriptor field, Object value) {
        if (!field.equals(open)) {
            closeArray();
            json.name(field.getName());
        }
        if (!field.isRepeated()) {
            MessageJson.GATEWAY.writeValue(json, field, value);
            return;
        }
        if (open == null) {
            json.beginArray();
            open = field;
        }
        for (Object element : (List<?>) value) {
            MessageJson.GATEWAY.writeValue(json, field, element);
        }
    }

    private void closeArray() {
        if (open != null) {
            json.endArray();
            open = null;
        }
    }
}
