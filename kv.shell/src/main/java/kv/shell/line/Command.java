package kv.shell.line;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kv.shell.line.Words.Word;

/// One command of a line.
///
/// @param words the command and its arguments; empty between two separators
/// @param input the file that `<` names as the input
/// @param program the rest of the line, if it belongs to the system's shell: from `|` or `>` on;
///     otherwise empty
/// @param background whether `&` ends the command
/// @param end index of the text after the command
/// @param losses what the words lack
public record Command(List<String> words, Optional<String> input, String program,
        boolean background, int end, Set<QuotingLoss> losses) {

    /// Quoted text and `>&`, which are skipped, or a separator with the word after it.
    private static final Pattern LATER = Pattern.compile(
            "'[^']*'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\\\.|>&|(?:;|&&?|\\|\\|)\\s*([\\w-]+)");

    /// Reads the command that begins at an index of a line.
    ///
    /// @param variables values that replace `$name`
    /// @param typed whether a user has typed the line. In a script, `&` is text
    /// @throws IllegalArgumentException if an operator is misused, a variable is empty, or JSON of
    ///     several lines is malformed
    public static Command at(String line, int start, Map<String, String> variables, boolean typed) {
        List<Word> all = Words.toSeparator(line, start, variables, typed).list();
        List<String> words = new ArrayList<>();
        Optional<String> input = Optional.empty();
        Set<QuotingLoss> losses = EnumSet.noneOf(QuotingLoss.class);
        for (int i = 0; i < all.size(); i++) {
            Word word = all.get(i);
            if (words.isEmpty() && word.isOperator("#")) {
                break;
            }
            if (word.isMissing()) {
                throw new IllegalArgumentException(Variables.EMPTY);
            }
            if (word.isRedirection()) {
                return new Command(words, input, program(line, word, all.getLast()), false,
                        line.length(), losses);
            }
            losses.addAll(word.losses());
            if (losses.contains(QuotingLoss.LINES)) {
                throw new IllegalArgumentException(QuotingLoss.LINES.message());
            }
            if (isOne(word, ";") || typed && isOne(word, "&")) {
                return new Command(words, input, "", isOne(word, "&"), word.start() + 1, losses);
            }
            if (isOne(word, "<") && readsInput(words) && i + 1 < all.size()
                    && isFile(all.get(i + 1))) {
                i++;
                input = Optional.of(all.get(i).text());
            } else {
                words.add(word.text());
            }
        }
        return new Command(words, input, "", false, line.length(), losses);
    }

    /// Returns the first word of each further command in the program, such as `mv` in
    /// `> file; mv a b`. Those that only read a pipe are not among them.
    public List<String> laterNames() {
        return LATER.matcher(program).results().map(found -> found.group(1))
                .filter(Objects::nonNull).toList();
    }

    /// Whether `<` can name a file after these words. Elsewhere it is a key or a value.
    private static boolean readsInput(List<String> words) {
        return words.indexOf("txn") == 0 || words.indexOf("put") == 0 && words.size() > 1;
    }

    private static boolean isFile(Word word) {
        return !word.isRedirection() && !word.isOperator("-") && !isOne(word, ";");
    }

    private static boolean isOne(Word word, String operator) {
        return word.plain() && word.text().equals(operator);
    }

    /// The system's shell gives programs in the background no input, so the results would be lost.
    private static String program(String line, Word first, Word last) {
        if (isOne(last, "&")) {
            throw new IllegalArgumentException(
                    "a command with | or > cannot run in the background");
        }
        return line.substring(first.start());
    }
}
