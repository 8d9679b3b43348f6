package kv.shell.line;

import java.util.ArrayList;
import java.util.List;
import kv.shell.line.Words.Word;

/// The words of a line so far, and what they mean for the next one. It keeps that up to date with
/// each word, so that no question looks at all earlier ones.
final class WordList {

    private final List<Word> words = new ArrayList<>();
    private final boolean typed;
    private boolean endsAtSeparator;
    private boolean complete;
    /// The index of the word with which the current command, or its redirection, has begun.
    private int commandStart;
    private boolean putHasKey;

    /// @param typed whether a user has typed the line. In a script, `&` ends no command
    /// @param endsAtSeparator whether the first separator ends the list, unless a redirection comes
    ///     before it
    WordList(boolean typed, boolean endsAtSeparator) {
        this.typed = typed;
        this.endsAtSeparator = endsAtSeparator;
    }

    void add(Word next) {
        String previous = words.size() > commandStart ? words.getLast().text() : null;
        words.add(next);
        if (isSeparator(next) || next.isRedirection()) {
            endsAtSeparator &= !next.isRedirection();
            // After `<`, an ampersand may name a file.
            complete |= endsAtSeparator
                    && (next.text().equals(";") || typed && !"<".equals(previous));
            commandStart = words.size();
            putHasKey = false;
        } else if (previous != null && words.get(commandStart).text().equals("put")) {
            putHasKey |= !next.text().startsWith("-") && !previous.equals("--lease");
        }
    }

    private static boolean isSeparator(Word word) {
        return word.plain() && List.of(";", "&").contains(word.text());
    }

    /// Whether the next word is the first of a command.
    boolean expectsCommand() {
        return words.isEmpty() || isSeparator(words.getLast());
    }

    /// Whether `put` has its key already. Its value is stored as it is typed.
    boolean expectsValue() {
        return putHasKey;
    }

    boolean isTyped() {
        return typed;
    }

    boolean isComplete() {
        return complete;
    }

    List<Word> toList() {
        return List.copyOf(words);
    }
}
