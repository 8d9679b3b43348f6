package kv.shell.session;

import java.util.Optional;
import java.util.Set;

/// The question before a change that is hard to undo. Stateless.
public final class Confirmation {

    private static final Set<String> YES = Set.of("yes", "y");

    private Confirmation() {
    }

    /// Whether an answer agrees.
    public static boolean isYes(String answer) {
        return YES.contains(answer.strip());
    }

    /// Asks, and returns only if the user agrees.
    ///
    /// @param declined the error otherwise, such as `nothing was deleted`
    /// @throws CommandFailure with this text
    public static void require(UserInput input, String question, String declined) {
        Optional<String> answer = input.answer(question + " (yes/no) ");
        if (answer.filter(Confirmation::isYes).isEmpty()) {
            throw new CommandFailure(ExitCode.INTERRUPTED,
                    declined + (answer.isEmpty() ? ": answer yes, or use --yes" : ""));
        }
    }
}
