package kv.client.syntax;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// Finds the first mistake in YAML. The check reads only the parser's events, so it expands no
/// alias and accepts any tag. Used by one thread.
public final class YamlCheck {

    private static final int MAX_DEPTH = 255;

    private final Deque<OpenCollection> open = new ArrayDeque<>();
    private final Set<Anchor> anchors = new HashSet<>();
    /// The names of a large mapping take ten times the memory of its text.
    private final boolean checksNames;
    private Optional<SyntaxError> firstError = Optional.empty();
    private boolean hasCollection;
    private int line = 1;

    /// A mapping or a list whose end has not been read.
    private static final class OpenCollection {
        private final boolean isMapping;
        private final Set<String> names = new HashSet<>();
        private int childCount;

        OpenCollection(boolean isMapping) {
            this.isMapping = isMapping;
        }
    }

    private YamlCheck(boolean checksNames) {
        this.checksNames = checksNames;
    }

    /// Whether a text can be parsed, and has a mapping or a list. Any single word is YAML too.
    public static boolean isStructured(String text) {
        var check = new YamlCheck(false);
        return check.parse(text) && check.hasCollection;
    }

    static Optional<SyntaxError> firstError(String text) {
        var check = new YamlCheck(true);
        check.parse(text);
        return check.firstError;
    }

    /// Returns whether the parser has reached the end.
    private boolean parse(String text) {
        try {
            // One buffer for all, because the reader copies a long token with each refill.
            LoadSettings settings = LoadSettings.builder().setBufferSize(text.length() + 1)
                    .setCodePointLimit(Integer.MAX_VALUE).build();
            var parser = new ParserImpl(settings, new StreamReader(settings, text));
            while (parser.hasNext() && open.size() <= MAX_DEPTH) {
                onEvent(parser.next());
            }
            if (open.isEmpty()) {
                return true;
            }
            report("more than " + MAX_DEPTH + " levels are nested");
        } catch (MarkedYamlEngineException e) {
            moveTo(e.getProblemMark());
            report(e.getProblem() + e.getContextMark().filter(mark -> mark.getLine() + 1 != line)
                    .map(mark -> ", in the part that begins at line " + (mark.getLine() + 1))
                    .orElse(""));
        } catch (ReaderException e) {
            line = Syntax.lineAt(text, text.indexOf(e.getCodePoint()));
            report("the character U+%04X is not allowed".formatted(e.getCodePoint()));
        } catch (YamlEngineException | IllegalArgumentException e) {
            report(String.valueOf(e.getMessage()));
        }
        return false;
    }

    private void onEvent(Event event) {
        moveTo(event.getStartMark());
        if (checksNames && event instanceof NodeEvent node) {
            checkAnchor(node);
            checkName(node);
        }
        switch (event.getEventId()) {
            case MappingStart, SequenceStart -> {
                hasCollection = true;
                open.push(new OpenCollection(event instanceof MappingStartEvent));
            }
            case MappingEnd, SequenceEnd -> open.pop();
            case DocumentEnd -> anchors.clear();
            default -> { }
        }
    }

    private void checkAnchor(NodeEvent node) {
        if (!(node instanceof AliasEvent alias)) {
            node.getAnchor().ifPresent(anchors::add);
        } else if (!anchors.contains(alias.getAlias())) {
            report("the alias *" + alias.getAlias() + " has no anchor");
        }
    }

    private void checkName(NodeEvent node) {
        OpenCollection parent = open.peek();
        boolean isName = parent != null && parent.isMapping && parent.childCount++ % 2 == 0;
        if (isName && firstError.isEmpty() && node instanceof ScalarEvent name
                && !parent.names.add(name.getValue())) {
            firstError = Optional.of(SyntaxError.ofDuplicate(Syntax.YAML, line, name.getValue()));
        }
    }

    private void moveTo(Optional<Mark> place) {
        place.ifPresent(mark -> line = mark.getLine() + 1);
    }

    private void report(String problem) {
        firstError = firstError.or(() -> Optional.of(new SyntaxError(Syntax.YAML, line, problem)));
    }
}
