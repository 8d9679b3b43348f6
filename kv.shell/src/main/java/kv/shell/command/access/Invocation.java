package kv.shell.command.access;

import java.io.PrintStream;
import java.util.Optional;
import kv.client.safety.GraveAction;
import kv.shell.render.Format;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Place;
import kv.shell.session.Progress;
import kv.shell.session.UserInput;

/// What a command needs from the root command: the connection, the output format and the streams.
/// Used by the thread that runs the command.
public interface Invocation {

    /// Returns the connection to the endpoints, with the user that the flags name.
    Connection connection();

    /// The shell's place, to which keys are relative.
    Place place();

    /// The output format that the flags select.
    Format format();

    /// The stream for results.
    PrintStream out();

    /// The stream for errors and warnings.
    PrintStream err();

    /// Creates a display for the progress of a long command. The command must close it before it
    /// prints anything else.
    Progress progress();

    /// Whether a user types the commands into the shell.
    boolean interactive();

    /// Whether a person reads the results, in the shell or from a single command.
    boolean onTerminal();

    /// Reads the answers to questions.
    UserInput input();

    /// In the interactive shell, asks about an action, and returns only if the user agrees.
    ///
    /// @param meant whether the user has agreed already, with `--yes`
    default void confirm(boolean meant, GraveAction action, Object... details) {
        if (!meant && interactive()) {
            ConfirmationPrompt.require(input(), action.question(details), "nothing was changed");
        }
    }

    /// Prompts for a password without showing the input; empty at the end of the input.
    Optional<String> secret(String prompt);

    /// Creates the error for invalid arguments, with etcdctl's text.
    static CommandFailure badArguments(String text) {
        return new CommandFailure(ExitCode.BAD_ARGUMENTS, text);
    }
}
