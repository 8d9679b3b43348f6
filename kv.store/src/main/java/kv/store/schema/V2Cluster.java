package kv.store.schema;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The cluster in a document of etcd's v2 store, see [V2Document]. Members of etcd up to 3.5 read
/// the membership from it when they start.
///
/// @param members all members
/// @param removed ids of removed members
/// @param version the cluster version; empty if none is set yet
/// @param keys whether the document also contains keys of the v2 API
public record V2Cluster(
        List<MemberRow> members, List<Long> removed, String version, boolean keys) {

    private static final Gson GSON = new Gson();

    /// Copies the lists, so that the record is immutable.
    public V2Cluster {
        members = List.copyOf(members);
        removed = List.copyOf(removed);
    }

    /// Decodes a document.
    ///
    /// @throws JsonParseException if the bytes are not a document of the v2 store
    public static V2Cluster decode(byte[] document) {
        try {
            JsonObject top = children(GSON.fromJson(
                    new String(document, StandardCharsets.UTF_8), JsonObject.class)
                    .getAsJsonObject("Root"));
            JsonObject cluster = children(top.getAsJsonObject("0"));
            List<MemberRow> members = new ArrayList<>();
            JsonObject stored = children(cluster.getAsJsonObject("members"));
            for (String id : stored.keySet()) {
                members.add(member(id, children(stored.getAsJsonObject(id))));
            }
            List<Long> removed = children(cluster.getAsJsonObject("removed_members")).keySet()
                    .stream().map(id -> Long.parseUnsignedLong(id, 16)).toList();
            return new V2Cluster(members, removed, value(cluster, "version"),
                    !children(top.getAsJsonObject("1")).isEmpty());
        } catch (RuntimeException malformed) { // Gson has many kinds
            throw new JsonParseException("not a document of etcd's v2 store", malformed);
        }
    }

    private static MemberRow member(String id, JsonObject nodes) {
        Json raft = Json.parse(bytes(value(nodes, "raftAttributes")));
        String published = value(nodes, "attributes");
        Json attributes = published.isEmpty() ? Json.object() : Json.parse(bytes(published));
        return new MemberRow(Long.parseUnsignedLong(id, 16), raft.texts("peerURLs"),
                raft.flag("isLearner"), attributes.text("name"), attributes.texts("clientURLs"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String value(JsonObject nodes, String name) {
        return nodes.has(name) ? nodes.getAsJsonObject(name).get("Value").getAsString() : "";
    }

    /// The nodes in a directory of the document; none if the directory does not exist.
    private static JsonObject children(JsonObject node) {
        boolean empty = node == null || !node.has("Children") || node.get("Children").isJsonNull();
        return empty ? new JsonObject() : node.getAsJsonObject("Children");
    }
}
