package kv.server.flags.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kv.server.flags.yaml.Node.Entry;
import kv.server.flags.yaml.Node.Items;
import kv.server.flags.yaml.Node.Kind;
import kv.server.flags.yaml.Node.Scalar;
import kv.server.flags.yaml.Node.Section;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;

/// Builds the tree of one document from the events of the YAML parser. An alias refers to the same
/// node as its anchor, so aliases cannot make the tree larger than the file.
final class YamlTree {

    private static final int MAX_DEPTH = 16;
    /// Limits what aliases may add to a file, because aliases of aliases multiply. The size of a
    /// value is the length of its texts, and a fixed amount for each node.
    private static final long MAX_ALIASED_SIZE = 1 << 20;
    private static final int NODE_SIZE = 100;
    private static final String MERGE = "<<";
    private static final String TEXT_TAG = "tag:yaml.org,2002:str";

    private final Iterator<Event> events;
    private final Map<Anchor, Anchored> anchors = new HashMap<>();
    /// The size of all values so far, and the part of it that aliases have added.
    private long size;
    private long aliasedSize;

    private record Anchored(Node node, long size) {
    }

    YamlTree(Iterator<Event> events) {
        this.events = events;
    }

    /// Reads the first document; empty if there is none.
    Optional<Node> read() {
        while (events.hasNext()) {
            Event event = events.next();
            if (event instanceof NodeEvent) {
                return Optional.of(node(event, 0));
            }
        }
        return Optional.empty();
    }

    private Node node(Event event, int depth) {
        if (depth > MAX_DEPTH) {
            throw new BadYaml(line(event), "values are nested more than " + MAX_DEPTH + " deep");
        }
        long sizeBefore = size;
        size += NODE_SIZE + (event instanceof ScalarEvent text ? text.getValue().length() : 0);
        Node node = switch (event) {
            case AliasEvent alias -> target(alias);
            case ScalarEvent scalar -> scalar(scalar);
            case SequenceStartEvent start -> new Items(line(event), items(depth));
            case MappingStartEvent start -> new Section(line(event), entries(depth));
            default -> throw new BadYaml(line(event), "unexpected " + event.getEventId());
        };
        if (!(event instanceof AliasEvent)) {
            ((NodeEvent) event).getAnchor().ifPresent(
                    anchor -> anchors.put(anchor, new Anchored(node, size - sizeBefore)));
        }
        return node;
    }

    private Node target(AliasEvent alias) {
        Anchored target = anchors.get(alias.getAlias());
        if (target == null) {
            throw new BadYaml(line(alias), "there is no complete value with the anchor &"
                    + alias.getAlias().getValue() + " above");
        }
        size += target.size();
        aliasedSize += target.size();
        if (aliasedSize > MAX_ALIASED_SIZE) {
            throw new BadYaml(line(alias), "aliases repeat too many values; write them out");
        }
        return target.node();
    }

    private static Scalar scalar(ScalarEvent event) {
        boolean text = !event.isPlain() || event.getTag().equals(Optional.of(TEXT_TAG));
        return text ? new Scalar(line(event), Kind.TEXT, event.getValue())
                : PlainScalar.of(line(event), event.getValue());
    }

    private List<Node> items(int depth) {
        List<Node> items = new ArrayList<>();
        for (Event event = events.next(); event.getEventId() != Event.ID.SequenceEnd;
                event = events.next()) {
            items.add(node(event, depth + 1));
        }
        return items;
    }

    private List<Entry> entries(int depth) {
        List<Entry> own = new ArrayList<>();
        List<Entry> merged = new ArrayList<>();
        for (Event event = events.next(); event.getEventId() != Event.ID.MappingEnd;
                event = events.next()) {
            String key = key(event);
            size += key.length();
            Node value = node(events.next(), depth + 1);
            if (key.equals(MERGE)) {
                merged.addAll(merged(value));
            } else {
                own.add(new Entry(line(event), key, value));
            }
        }
        Set<String> keys = own.stream().map(Entry::key).collect(Collectors.toSet());
        merged.removeIf(entry -> keys.contains(entry.key()));
        merged.addAll(own);
        return merged;
    }

    private static String key(Event event) {
        if (event instanceof ScalarEvent scalar) {
            return scalar.getValue();
        }
        throw new BadYaml(line(event), "a key must be a word");
    }

    /// Returns the entries that the key `<<` adds to a section. Its value is a section, or a list
    /// of sections, of which only the first is used.
    private static List<Entry> merged(Node value) {
        return switch (value) {
            case Section section -> section.entries();
            case Items items -> items.items().reversed().stream()
                    .flatMap(item -> merged(item).stream()).toList();
            case Scalar scalar -> throw new BadYaml(
                    scalar.line(), "the value of << must be a section");
        };
    }

    private static int line(Event event) {
        return event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }
}
