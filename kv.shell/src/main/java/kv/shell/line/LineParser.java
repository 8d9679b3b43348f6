package kv.shell.line;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.shell.session.Draft;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jline.reader.Parser.ParseContext;

/// Lets JLine read and complete command lines. As long as a quote or a JSON value is open, JLine
/// continues on the next line.
public final class LineParser implements Parser {

    private boolean verbatim;
    private Optional<Draft> draft = Optional.empty();

    /// Whether to accept lines as they are, with open quotes, because they are not commands.
    public void verbatim(boolean on) {
        verbatim = on;
    }

    /// Sets the text that the user writes instead of a command; empty for commands.
    public void write(Optional<Draft> text) {
        draft = text;
    }

    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        if (context == ParseContext.COMPLETE) {
            return CompletedWord.at(line, cursor);
        }
        if (draft.isPresent()) {
            return written(draft.get(), line, context);
        }
        if (context == ParseContext.ACCEPT_LINE && !verbatim && isOpen(line)) {
            throw new EOFError(-1, -1, "a quote is open");
        }
        return CompletedWord.at(line, line.length());
    }

    private static ParsedLine written(Draft draft, String text, ParseContext context) {
        List<String> lines = text.lines().toList();
        if (context == ParseContext.SECONDARY_PROMPT) {
            throw new EOFError(-1, -1, "", draft.prompt(lines));
        }
        if (context == ParseContext.ACCEPT_LINE && !draft.isComplete(lines(text))) {
            throw new EOFError(-1, -1, "the text is not complete");
        }
        return CompletedWord.at(text, text.length());
    }

    /// Splits a text into lines. The last one may be empty.
    public static List<String> lines(String text) {
        return List.of(text.split("\n", -1));
    }

    private static boolean isOpen(String text) {
        int start = 0;
        Words words;
        do {
            words = Words.from(text, start);
            start = words.end() + 1;
        } while (start <= text.length() && words.brackets() == 0);
        return words.open() != 0 || words.brackets() > 0;
    }

    /// The word before the cursor. What follows the cursor is not part of it.
    ///
    /// @param line the complete text
    /// @param cursor index of the cursor
    /// @param words the words up to the cursor; the last one may be empty
    /// @param start index where the last word begins
    /// @param quote the quote that is open at the cursor, or 0
    private record CompletedWord(String line, int cursor, List<String> words, int start,
            char quote) implements CompletingParsedLine {

        /// Characters that need a backslash outside quotes.
        private static final String SPECIAL = " \t'\"\\;$";

        static CompletedWord at(String line, int cursor) {
            String before = line.substring(0, cursor);
            int begin = 0;
            Words found = Words.of(before);
            while (found.end() < cursor) {
                begin = found.end() + 1;
                found = Words.from(before, begin);
            }
            List<String> words = new ArrayList<>(closed(before, begin, found).texts());
            // Another letter begins a new word if the cursor is between words.
            boolean between = Words.from(before + "x", begin).list().size() > words.size();
            if (between) {
                words.add("");
            }
            return new CompletedWord(line, cursor, words,
                    between ? cursor : found.list().getLast().start(), found.open());
        }

        /// Escapes such as `\xff` have their meaning only in quotes that are closed.
        private static Words closed(String before, int begin, Words found) {
            String quote = found.open() == '\'' || found.open() == '"' ? "" + found.open() : "";
            Words closed = Words.from(before + quote, begin, true);
            return closed.open() == 0 ? closed : found;
        }

        @Override
        public String word() {
            return TypedBytes.withoutControls(words.getLast());
        }

        @Override
        public int wordCursor() {
            return word().length();
        }

        @Override
        public int wordIndex() {
            return words.size() - 1;
        }

        @Override
        public int rawWordCursor() {
            return cursor - start;
        }

        @Override
        public int rawWordLength() {
            return cursor - start;
        }

        /// Writes a word so that it replaces the raw text of this one.
        @Override
        public CharSequence escape(CharSequence word, boolean complete) {
            String text = word.toString();
            if (TypedBytes.isBinary(text)) {
                return TypedBytes.quoted(text);
            }
            String end = complete ? String.valueOf(quote) : "";
            return switch (quote) {
                case '\'' -> "'" + text.replace("'", "'\\''") + end;
                // In double quotes, the meaning of \$ depends on which variables exist.
                case '"' -> "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"")
                        .replace("$", "\"\\$\"") + end;
                default -> escaped(text);
            };
        }

        private static String escaped(String text) {
            StringBuilder raw = new StringBuilder();
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                boolean operator = i == 0 && "|<>#&".indexOf(c) >= 0 || i == 1 && c == '>';
                if (c == '\n' || c == '\r') {
                    raw.append('\'').append(c).append('\''); // a backslash would join two lines
                } else {
                    raw.append(operator || SPECIAL.indexOf(c) >= 0 ? "\\" : "").append(c);
                }
            }
            return raw.toString();
        }
    }
}
