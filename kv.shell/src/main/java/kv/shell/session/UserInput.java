package kv.shell.session;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The input of a command that asks for more than its arguments. All methods return an empty result
/// at the end of the input, or if the user cancels. Used by the thread that runs the command.
public interface UserInput {

    /// An input without any lines, for commands in the background.
    UserInput NONE = new UserInput() {
        @Override
        public Optional<String> line(String prompt) {
            return Optional.empty();
        }

        @Override
        public Optional<String> secret(String prompt) {
            return Optional.empty();
        }
    };

    /// Shows a prompt and reads a line that belongs to the command, such as a part of a
    /// transaction.
    Optional<String> line(String prompt);

    /// Asks a question. Lines that were pasted together with the command are not the answer.
    default Optional<String> answer(String question) {
        return line(question);
    }

    /// Returns all bytes of the input, for a value that is not on the command line. The result is
    /// empty if the input is a user or a script.
    ///
    /// @throws IOException if the input cannot be read
    default Optional<ByteString> rest() throws IOException {
        return Optional.empty();
    }

    /// Returns the input for the file name `-`; empty if the commands come from it. The caller does
    /// not close it.
    ///
    /// @throws IOException if the input cannot be read
    default Optional<InputStream> stream() throws IOException {
        return rest().map(ByteString::newInput);
    }

    /// Reads a text of several lines.
    default Optional<List<String>> write(Draft draft) {
        List<String> lines = new ArrayList<>();
        while (!draft.isComplete(lines)) {
            // Only an empty line changes the prompt or completes a draft.
            String prompt = draft.prompt(lines);
            do {
                Optional<String> line = line(prompt);
                if (line.isEmpty()) {
                    return Optional.empty();
                }
                lines.add(line.get());
            } while (!lines.getLast().isBlank());
        }
        return Optional.of(lines);
    }

    /// Reads a password, which is not shown and not stored in the history.
    Optional<String> secret(String prompt);

    /// Replaces the shell's variables in a word of the input.
    default String expand(String word) {
        return word;
    }
}
