package kv.shell.flags;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import kv.api.text.NameSuggestion;

/// Guesses which command an unknown word means. Stateless.
public final class CommandGuess {

    /// What other shells and databases call our commands.
    private static final Map<String, String> FOREIGN_ALIASES = Map.ofEntries(
            Map.entry("rm", "del"), Map.entry("rmdir", "del"), Map.entry("delete", "del"),
            Map.entry("remove", "del"), Map.entry("cat", "get"), Map.entry("set", "put"),
            Map.entry("grep", "find"), Map.entry("keys", "ls"), Map.entry("list", "ls"),
            Map.entry("dir", "ls"), Map.entry("history", "log"), Map.entry("undo", "revert"),
            Map.entry("copy", "cp"), Map.entry("move", "mv"), Map.entry("rename", "mv"),
            Map.entry("health", "status"), Map.entry("backup", "snapshot"),
            Map.entry("search", "find"));

    private CommandGuess() {
    }

    /// Returns the commands that the user may mean: the one that other tools call by this word,
    /// those that begin with the word, or the one that differs by a typing error.
    public static List<String> of(String word, Collection<String> commands) {
        if (commands.contains(FOREIGN_ALIASES.getOrDefault(word, ""))) {
            return List.of(FOREIGN_ALIASES.get(word));
        }
        List<String> longer =
                commands.stream().filter(name -> !word.isEmpty() && name.startsWith(word)).toList();
        return longer.isEmpty() ? NameSuggestion.closest(word, commands).stream().toList() : longer;
    }
}
