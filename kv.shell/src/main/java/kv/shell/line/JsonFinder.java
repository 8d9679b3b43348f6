package kv.shell.line;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the [JsonWord] that begins at a bracket of one text. A scan notes where each bracket on
/// its way ends, so that a line of many brackets is not scanned again from each of them.
public final class JsonFinder {

    private static final Pattern WORD_END = Pattern.compile(";?(?:[ \t\r\n]|\\z)");
    /// The beginning of a line that can continue JSON, well-formed or not, but is no command.
    private static final Pattern JSON_LINE =
            Pattern.compile("\\s*+(?:[\"'\\[\\]{}/,\\d]|\\w++:|true|false|null)");

    private final String text;
    /// The results by the index of their bracket, with and without line feeds as blanks.
    private final Map<Integer, Span> acrossLines = new HashMap<>();
    private final Map<Integer, Span> inLine = new HashMap<>();
    private final Map<Integer, Boolean> continuedAfterLineFeed = new HashMap<>();

    /// @param quoted whether the JSON has a string
    private record Span(JsonWord json, boolean quoted) {
    }

    /// Creates the finder for a text.
    public JsonFinder(String text) {
        this.text = text;
    }

    /// Returns the object or array that is a whole word at an index.
    ///
    /// @param value whether a value is expected. Elsewhere the word needs a quote and has one line,
    ///     so that `get [ ]` stays a range
    public Optional<String> wordAt(int start, boolean value) {
        if (!JsonWord.isBracket(text.charAt(start))) {
            return Optional.empty();
        }
        Span span = span(start, !value);
        int end = span.json().end();
        boolean whole = span.json().depth() == 0 && end > start && (value || span.quoted())
                && WORD_END.matcher(text).region(end, text.length()).lookingAt();
        return whole ? Optional.of(text.substring(start, end)) : Optional.empty();
    }

    /// The number of brackets, from the one at an index on, that a further line can close.
    int openBracketCount(int start) {
        return span(start, false).json().openBracketCount(text);
    }

    /// Whether the rest of a line begins JSON, and the next line seems to belong to it.
    boolean continuesBelow(int start) {
        JsonWord json = span(start, true).json();
        return json.depth() > 0 && text.startsWith("\n", json.end())
                && continuedAfterLineFeed.computeIfAbsent(json.end(), lineFeed ->
                        JSON_LINE.matcher(text).region(lineFeed, text.length()).lookingAt());
    }

    private Span span(int start, boolean oneLine) {
        Map<Integer, Span> spans = oneLine ? inLine : acrossLines;
        if (!spans.containsKey(start)) {
            scan(start, (oneLine ? JsonWord.TOKEN_IN_LINE : JsonWord.TOKEN).matcher(text), spans);
        }
        return spans.getOrDefault(start, new Span(new JsonWord(start, 0), false));
    }

    private void scan(int start, Matcher token, Map<Integer, Span> spans) {
        Deque<Integer> open = new ArrayDeque<>();
        int lastQuote = -1;
        int end = start;
        while ((!open.isEmpty() || end == start) && token.region(end, text.length()).lookingAt()) {
            char first = text.charAt(end);
            if (JsonWord.isBracket(first)) {
                open.push(end);
            } else if (first == '"') {
                lastQuote = end;
            } else if (first == '}' || first == ']') {
                int bracket = open.pop();
                spans.put(bracket, new Span(new JsonWord(token.end(), 0), lastQuote > bracket));
            }
            end = token.end();
        }
        for (int depth = 1; !open.isEmpty(); depth++) {
            spans.put(open.pop(), new Span(new JsonWord(end, depth), false));
        }
    }
}
