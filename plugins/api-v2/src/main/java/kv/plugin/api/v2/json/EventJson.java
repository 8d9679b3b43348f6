package kv.plugin.api.v2.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.api.json.JsonOutput;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.Event.Action;
import kv.plugin.api.v2.tree.Node;
import kv.plugin.api.v2.tree.Value;

/// Converts events and nodes to and from JSON. Stateless.
public final class EventJson {

    /// The format of times. A second has as many decimal places as needed, which none of Java's
    /// predefined formats supports.
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("yyyy-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral('Z').toFormatter().withZone(ZoneOffset.UTC);
    /// Room for the names and numbers of a node.
    private static final int NODE_BYTES = 96;

    private EventJson() {
    }

    /// Estimates the length of an event, so that its buffer need not grow.
    public static long expectedBytes(Event event) {
        return expectedBytes(event.node())
                + (event.before().isPresent() ? expectedBytes(event.before().get()) : 0);
    }

    /// Estimates the length of a node with its content.
    public static long expectedBytes(Node node) {
        long bytes = NODE_BYTES + node.key().length()
                + (node.value() == null ? 0 : node.value().sizeBytes());
        for (Node child : node.nodes()) {
            bytes += expectedBytes(child);
        }
        return bytes;
    }

    /// Writes an event.
    ///
    /// @param quiet whether to omit the nodes
    public static void write(JsonOutput json, Event event, boolean quiet) {
        json.beginObject().name("action").value(event.action().text());
        if (!quiet) {
            write(json.name("node"), event.node());
            if (event.before().isPresent()) {
                write(json.name("prevNode"), event.before().get());
            }
        }
        if (event.refresh()) {
            json.name("refresh").value(true);
        }
        json.endObject();
    }

    /// Writes a node.
    public static void write(JsonOutput json, Node node) {
        json.beginObject();
        if (!node.key().isEmpty()) {
            json.name("key").value(node.key());
        }
        if (node.value() != null) {
            node.value().writeTo(json.name("value"));
        }
        if (node.dir()) {
            json.name("dir").value(true);
        }
        if (node.expiresNs() != 0) {
            json.name("expiration").value(TIME.format(Instant.ofEpochSecond(0, node.expiresNs())));
        }
        writeUnlessZero(json, "ttl", node.ttl());
        if (!node.nodes().isEmpty()) {
            json.name("nodes").beginArray();
            for (Node child : node.nodes()) {
                write(json, child);
            }
            json.endArray();
        }
        writeUnlessZero(json, "modifiedIndex", node.modified());
        writeUnlessZero(json, "createdIndex", node.created());
        json.endObject();
    }

    private static void writeUnlessZero(JsonOutput json, String name, long value) {
        if (value != 0) {
            json.name(name).value(value);
        }
    }

    /// Parses an event that [#write] has written.
    public static Event event(JsonObject json) {
        return new Event(Action.named(json.get("action").getAsString()),
                node(json.getAsJsonObject("node")),
                Optional.ofNullable(json.getAsJsonObject("prevNode")).map(EventJson::node),
                json.has("refresh"));
    }

    /// Parses a node without its content.
    public static Node node(JsonObject json) {
        JsonElement value = json.get("value");
        JsonElement expiration = json.get("expiration");
        return new Node(text(json.get("key")),
                value == null ? null : Value.of(value.getAsString()), json.has("dir"),
                expiration == null ? 0 : ns(Instant.parse(expiration.getAsString())),
                number(json.get("ttl")), List.of(), number(json.get("modifiedIndex")),
                number(json.get("createdIndex")));
    }

    private static String text(JsonElement element) {
        return element == null ? "" : element.getAsString();
    }

    private static long number(JsonElement element) {
        return element == null ? 0 : element.getAsLong();
    }

    /// Converts a time to nanoseconds since 1970.
    public static long ns(Instant instant) {
        return TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano();
    }
}
