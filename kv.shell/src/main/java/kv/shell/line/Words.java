package kv.shell.line;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The words of one line, split with the quoting rules of a POSIX shell:
///
/// - Text in single quotes is literal.
/// - In double quotes, a backslash escapes `"` and `\`. Before other characters it is literal.
/// - In `$'...'`, escapes such as `\n` and `\xff` stand for bytes.
/// - Elsewhere, a backslash escapes the next character. Before a line feed it joins two lines.
/// - `$name` and `${name}` outside single quotes are replaced if there is a variable with this
///   name. Otherwise they are text.
/// - Unlike there, a [JsonWord] keeps its quotes, backslashes, blanks and line feeds.
/// - A semicolon at the end of a word is a word of its own.
/// - `#` at the beginning of a command starts a comment, which is one word.
/// - The line ends at a line feed that is neither quoted nor escaped.
///
/// @param list the words
/// @param end index of the line feed after the line, or the length of the text
/// @param open the quote that is not closed, a backslash at the end of the text, or 0
/// @param brackets how many are open in a JSON value that reaches the end of the text. The other
///     components say what the line means if the rest of that value never comes
public record Words(List<Word> list, int end, char open, int brackets) {

    private static final char NONE = 0;
    private static final Pattern ASSIGNED = Pattern.compile("[A-Za-z_]\\w*=");
    private static final Pattern BARE_QUOTE = Pattern.compile("[^\\\\'\"]*+\"");

    /// One word.
    ///
    /// @param text without quotes and escapes
    /// @param start index of its first character
    /// @param plain whether it has neither quotes nor escapes; only then it can be an operator
    /// @param losses what the text lacks, probably against the intention
    public record Word(String text, int start, boolean plain, Set<QuotingLoss> losses) {

        /// Whether the word consists of empty variables without quotes.
        boolean isMissing() {
            return plain && text.isEmpty();
        }

        /// Whether the word is an operator, or begins with one.
        public boolean isOperator(String operator) {
            return plain && text.startsWith(operator);
        }

        /// Whether the line belongs to the system's shell from this word on, such as `|`, `>file`
        /// or `2>&1`.
        public boolean isRedirection() {
            return isOperator("|") || isOperator(">")
                    || plain && text.length() > 1 && text.charAt(1) == '>'
                            && "0123456789&".indexOf(text.charAt(0)) >= 0;
        }
    }

    /// Splits the first command of a text.
    public static Words of(String text) {
        return from(text, 0);
    }

    /// Splits the command that begins at an index. `$` has no special meaning.
    public static Words from(String text, int start) {
        return from(text, start, false);
    }

    /// Like [#from(String, int)].
    ///
    /// @param typed whether a user has typed it, who may copy a binary key from the screen
    static Words from(String text, int start, boolean typed) {
        return new Scanner(text, start, Map.of(), new WordList(typed, false)).scan();
    }

    /// Splits a line from an index up to the first separator of commands, unless a redirection
    /// comes before that.
    ///
    /// @param typed whether a user has typed it, who may copy a binary key from the screen
    static Words toSeparator(String text, int start, Map<String, String> variables, boolean typed) {
        return new Scanner(text, start, variables, new WordList(typed, true)).scan();
    }

    /// Splits a text into commands, one for each line. There is at least one.
    public static List<String> commands(String text) {
        List<String> commands = new ArrayList<>();
        int start = 0;
        while (start <= text.length()) {
            int end = from(text, start).end();
            commands.add(text.substring(start, end));
            start = end + 1;
        }
        return commands;
    }

    /// The words as they are passed to a command.
    public List<String> texts() {
        return list.stream().map(Word::text).toList();
    }

    /// Reads one command character by character.
    private static final class Scanner {

        private final String text;
        private final Variables variables;
        private final WordList words;
        private final StringBuilder word = new StringBuilder();
        private final Set<QuotingLoss> losses = EnumSet.noneOf(QuotingLoss.class);
        private final JsonFinder jsonFinder;
        private boolean wordHasBracket;
        private int brackets;
        private int at;
        /// Start of the current word; -1 between words.
        private int start = -1;
        private boolean plain;
        private char quote = NONE;

        Scanner(String text, int start, Map<String, String> variables, WordList words) {
            this.text = text;
            this.words = words;
            this.variables = new Variables(variables);
            this.jsonFinder = new JsonFinder(text);
            this.at = start;
        }

        Words scan() {
            while (at < text.length() && !endsHere() && !words.isComplete()) {
                if (!takeJson() && !takeEscaped(text.charAt(at))) {
                    step(text.charAt(at));
                }
                at++;
            }
            endWord();
            return new Words(words.toList(), Math.min(at, text.length()), quote, brackets);
        }

        private boolean endsHere() {
            return quote == NONE && text.charAt(at) == '\n';
        }

        /// Reads a JSON object or array, if it begins here.
        private boolean takeJson() {
            if (quote != NONE || !JsonWord.isBracket(text.charAt(at)) || wordHasBracket) {
                return false;
            }
            wordHasBracket = true;
            if (start >= 0 && !(plain && words.expectsCommand()
                    && ASSIGNED.matcher(word).matches())) {
                return false;
            }
            boolean value = start >= 0 || words.expectsValue();
            Optional<String> json = jsonFinder.wordAt(at, value);
            if (json.isEmpty() && value) {
                brackets = Math.max(brackets, jsonFinder.openBracketCount(at));
                if (jsonFinder.continuesBelow(at)) {
                    losses.add(QuotingLoss.LINES);
                    json = Optional.of(text.substring(at));
                }
            }
            json.ifPresent(found -> {
                begin(false);
                word.append(variables.expandInJson(found));
                at += found.length() - 1;
            });
            return json.isPresent();
        }

        /// Reads quotes with [BackslashEscapes], if they begin here.
        private boolean takeEscaped(char c) {
            if (quote != NONE || c != '$'
                    && !(words.isTyped() && c == '"' && !words.expectsValue())) {
                return false;
            }
            Matcher found =
                    (c == '$' ? BackslashEscapes.DOLLAR_QUOTES : BackslashEscapes.PRINTED_KEY)
                            .matcher(text).region(at, text.length());
            if (!found.lookingAt() || c == '"' && !BackslashEscapes.isUnprintable(found.group(1))) {
                return false;
            }
            begin(false);
            word.append(BackslashEscapes.replace(found.group(1)));
            at = found.end() - 1;
            return true;
        }

        private void step(char c) {
            if (quote == NONE && (c == ' ' || c == '\t' || c == '\r')) {
                endWord();
            } else if (quote == NONE && c == ';' && isLast()) {
                endWord();
                words.add(new Word(";", at, true, Set.of()));
            } else if (quote == NONE && c == '#' && start < 0 && words.expectsCommand()) {
                comment();
            } else if (quote != NONE && c == quote) {
                quote = NONE;
            } else if (quote == NONE && (c == '\'' || c == '"')) {
                openQuote(c);
            } else if (c == '\\' && quote != '\'') {
                escape();
            } else if (c == '$' && quote != '\'' && variables.at(text, at).isPresent()) {
                expand(variables.at(text, at).get());
            } else {
                begin(true);
                word.append(c);
            }
        }

        private void openQuote(char c) {
            if (!word.isEmpty() && JsonWord.isBracket(word.charAt(0)) && words.expectsValue()) {
                losses.add(QuotingLoss.QUOTES);
            }
            begin(false);
            quote = c;
        }

        private void expand(MatchResult variable) {
            String value = variables.value(variable);
            begin(value.isEmpty());
            word.append(value);
            at = variable.end() - 1;
        }

        /// Whether a word ends after the current character.
        private boolean isLast() {
            return at + 1 == text.length() || " \t\r\n".indexOf(text.charAt(at + 1)) >= 0;
        }

        /// Reads up to the end of the line. Quotes have no meaning there.
        private void comment() {
            begin(true);
            int lineFeed = text.indexOf('\n', at);
            int last = lineFeed < 0 ? text.length() : lineFeed;
            word.append(text, at, last);
            at = last - 1;
        }

        private void escape() {
            if (at + 1 == text.length()) {
                begin(false);
                quote = quote == NONE ? '\\' : quote;
                return;
            }
            char next = text.charAt(at + 1);
            if (next == '\n' && quote == NONE) {
                at++;
                return;
            }
            begin(false);
            if (quote == NONE && Character.isLetter(next)) {
                losses.add(QuotingLoss.BACKSLASH);
            }
            if (quote == NONE || next == '"' || next == '\\'
                    || next == '$' && variables.at(text, at + 1).isPresent()) {
                word.append(next);
                at++;
            } else {
                word.append('\\');
            }
        }

        private void begin(boolean plainly) {
            if (start < 0) {
                start = at;
                plain = true;
            }
            plain &= plainly;
        }

        private void endWord() {
            if (start >= 0) {
                // Whoever has protected the first quote knows the rules.
                if (losses.contains(QuotingLoss.QUOTES) && word.indexOf("\"") >= 0
                        && !BARE_QUOTE.matcher(text).region(start, text.length()).lookingAt()) {
                    losses.remove(QuotingLoss.QUOTES);
                }
                words.add(new Word(word.toString(), start, plain, Set.copyOf(losses)));
                losses.clear();
                word.setLength(0);
                wordHasBracket = false;
                start = -1;
            }
        }
    }
}
