package kv.shell.session;

import java.util.Optional;
import java.util.Set;
import kv.api.text.TerminalEscaper;

/// Asks the user to confirm a change that is hard to undo. Stateless.
public final class ConfirmationPrompt {

    /// The description of the flag `--yes`.
    public static final String SKIP_HELP = "do not ask in the interactive shell";

    private static final Set<String> YES = Set.of("yes", "y");

    private ConfirmationPrompt() {
    }

    /// Whether the user's answer means yes.
    public static boolean isYes(String answer) {
        return YES.contains(answer.strip());
    }

    /// Asks a question, and returns only if the user answers yes.
    ///
    /// @param declined the error message for any other answer, such as `nothing was deleted`
    /// @throws CommandFailure with the message `declined`
    public static void require(UserInput input, String question, String declined) {
        Optional<String> answer = input.answer(TerminalEscaper.of(question) + " (yes/no) ");
        if (answer.filter(ConfirmationPrompt::isYes).isEmpty()) {
            throw new CommandFailure(ExitCode.INTERRUPTED,
                    declined + (answer.isEmpty() ? ": answer yes, or use --yes" : ""));
        }
    }
}
