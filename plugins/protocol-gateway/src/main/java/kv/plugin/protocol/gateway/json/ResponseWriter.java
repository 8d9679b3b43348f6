package kv.plugin.protocol.gateway.json;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.json.JsonOutput;
import kv.api.json.MessageJson;

/// Writes messages and errors as JSON.
public final class ResponseWriter {

    /// Room for the names and numbers of a small response.
    static final int BEGIN_BYTES = 512;

    private ResponseWriter() {
    }

    /// Encodes a message as a complete response body.
    public static byte[] message(MessageLite message) {
        JsonOutput json = outputFor(message);
        MessageJson.GATEWAY.write(json, (Message) message);
        return json.take();
    }

    /// Encodes a message as one line of a streamed response, `{"result":…}`.
    public static byte[] result(MessageLite message) {
        JsonOutput json = outputFor(message).beginObject().name("result");
        MessageJson.GATEWAY.write(json, (Message) message);
        return json.endObject().endLine().take();
    }

    /// Encodes an error as a complete response body.
    public static byte[] refusal(KvException refusal) {
        return write(JsonOutput.of(BEGIN_BYTES), refusal).take();
    }

    /// Encodes an error as the last line of a streamed response, `{"error":…}`.
    public static byte[] error(KvException refusal) {
        JsonOutput json = JsonOutput.of(BEGIN_BYTES).beginObject().name("error");
        return write(json, refusal).endObject().endLine().take();
    }

    private static JsonOutput outputFor(MessageLite message) {
        return JsonOutput.of(Math.toIntExact(BEGIN_BYTES + message.getSerializedSize() * 3L / 2));
    }

    private static JsonOutput write(JsonOutput json, KvException refusal) {
        return json.beginObject()
                .name("code").value(refusal.status().number())
                .name("message").value(refusal.getMessage())
                .endObject();
    }
}
