package kv.shell.command.txn;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kv.shell.session.CommandFailure;
import kv.shell.session.Draft;

/// The sections of a transaction: comparisons, operations if all are true, and operations if not.
/// An empty line ends each.
///
/// @param comparison parses a line of the first section; throws [CommandFailure] if it is malformed
/// @param operation parses a line of the other sections in the same way
public record TxnDraft(Consumer<String> comparison, Consumer<String> operation) implements Draft {

    /// The prompts of the sections.
    public static final List<String> PROMPTS = List.of("compare> ", "then> ", "else> ");

    @Override
    public String prompt(List<String> lines) {
        return PROMPTS.get(Math.min(section(lines), PROMPTS.size() - 1));
    }

    private static int section(List<String> lines) {
        return (int) lines.stream().filter(String::isBlank).count();
    }

    @Override
    public boolean isComplete(List<String> lines) {
        return section(lines) >= PROMPTS.size();
    }

    @Override
    public Optional<String> mistake(List<String> lines) {
        int section = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty()) {
                section++;
                continue;
            }
            if (section >= PROMPTS.size()) {
                return Optional.of("line " + (i + 1)
                        + ": the third empty line has ended the transaction");
            }
            try {
                (section == 0 ? comparison : operation).accept(line);
            } catch (CommandFailure e) {
                return Optional.of("line " + (i + 1) + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }
}
