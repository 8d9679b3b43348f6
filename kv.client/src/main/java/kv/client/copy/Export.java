package kv.client.copy;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.mvccpb.KeyValue;

/// Writes keys to a file as a sequence of JSON objects, in the order of the keys:
///
/// ```
/// {"kvsh_export":2,"prefix":"/app/","revision":12,"cluster":"cdf818194e3a8c32"}
/// {"lease":"694d81a1b2c3d4e5","ttl":60}
/// {"key":"/app/lock","lease":"694d81a1b2c3d4e5","value":"host-1"}
/// {"key":"/app/logo","value_base64":"iVBORw0KGgo="}
/// {"key":"/app/limits","value_json":{"requests":100}}
/// {"key":"/app/settings","value_lines":[
///   "port: 80",
///   ""]}
/// {"end":true}
/// ```
///
/// The first object says what the file contains. A lease comes before its first key. A text of
/// several lines is a list, so that tools show which lines differ. JSON without blanks is written
/// as it is. Bytes that are not UTF-8 are in base64. The last object shows that the file is whole.
/// It has no count, because people add and remove keys. Used by one thread.
public final class Export {

    /// The version of the format.
    static final int VERSION = 2;
    /// The last line. Version 1 has none.
    static final String END = "{\"end\":true}";

    private final Appendable out;
    private final LongUnaryOperator ttls;
    private final Set<Long> written = new HashSet<>();

    /// @param out receives the text
    /// @param ttls finds out how long a lease lasts, as [Leases#ttl] does
    public Export(Appendable out, LongUnaryOperator ttls) {
        this.out = out;
        this.ttls = ttls;
    }

    /// Writes the first object.
    ///
    /// @param cluster the cluster's id
    public void begin(ByteString prefix, long revision, long cluster) throws IOException {
        JsonObject object = new JsonObject();
        object.addProperty("kvsh_export", VERSION);
        put(object, "prefix", prefix);
        object.addProperty("revision", revision);
        object.addProperty("cluster", Long.toHexString(cluster));
        line(CompactJson.text(object));
    }

    /// Writes a key.
    public void add(KeyValue pair) throws IOException {
        if (pair.getLease() != 0 && written.add(pair.getLease())) {
            lease(pair.getLease());
        }
        JsonObject object = new JsonObject();
        put(object, "key", pair.getKey());
        if (pair.getLease() != 0) {
            object.addProperty("lease", Long.toHexString(pair.getLease()));
        }
        String text = pair.getValue().isValidUtf8() ? pair.getValue().toStringUtf8() : "";
        if (text.indexOf('\n') >= 0) {
            String head = CompactJson.text(object);
            line(head.substring(0, head.length() - 1) + ",\"value_lines\":" + lines(text) + "}");
            return;
        }
        CompactJson.parse(text).ifPresentOrElse(json -> object.add("value_json", json),
                () -> put(object, "value", pair.getValue()));
        line(CompactJson.text(object));
    }

    private void lease(long id) throws IOException {
        long ttl = ttls.applyAsLong(id);
        if (ttl != Leases.UNKNOWN) {
            JsonObject lease = new JsonObject();
            lease.addProperty("lease", Long.toHexString(id));
            lease.addProperty("ttl", ttl);
            line(CompactJson.text(lease));
        }
    }

    /// Writes the last object, without which the file cannot be imported.
    public void end() throws IOException {
        line(END);
    }

    private void line(String text) throws IOException {
        out.append(text).append('\n');
    }

    private static String lines(String text) {
        return Stream.of(text.split("\n", -1)).map(JsonPrimitive::new).map(CompactJson::text)
                .collect(Collectors.joining(",\n  ", "[\n  ", "]"));
    }

    private static void put(JsonObject object, String name, ByteString bytes) {
        if (bytes.isValidUtf8()) {
            object.addProperty(name, bytes.toStringUtf8());
        } else {
            object.addProperty(name + "_base64",
                    Base64.getEncoder().encodeToString(bytes.toByteArray()));
        }
    }
}
