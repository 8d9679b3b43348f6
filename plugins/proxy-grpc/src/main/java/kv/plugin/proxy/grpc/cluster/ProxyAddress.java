package kv.plugin.proxy.grpc.cluster;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.util.Optional;

/// The registered address of a proxy.
///
/// @param name the name of the machine on which it runs
/// @param url its URL for clients
record ProxyAddress(String name, String url) {

    private static final Gson GSON = new Gson();

    /// Encodes the address as the value of its key. As in etcd, this is a JSON document that
    /// contains another one as a string.
    ByteString encode() {
        var metadata = new JsonObject();
        metadata.addProperty("name", name);
        var json = new JsonObject();
        json.addProperty("Op", 0);
        json.addProperty("Addr", url);
        json.addProperty("Metadata", GSON.toJson(metadata));
        return ByteString.copyFromUtf8(GSON.toJson(json));
    }

    /// Decodes the value of a key; empty if it is not an address.
    static Optional<ProxyAddress> decode(ByteString value) {
        try {
            JsonObject json = GSON.fromJson(value.toStringUtf8(), JsonObject.class);
            JsonObject metadata = GSON.fromJson(
                    json.get("Metadata").getAsString(), JsonObject.class);
            return Optional.of(new ProxyAddress(
                    metadata.get("name").getAsString(), json.get("Addr").getAsString()));
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
    }
}
