package kv.shell.command.access;

import java.util.Optional;
import kv.client.access.AccessWarnings;

/// Reads the new password of a user.
///
/// @param kvsh provides the input and output streams
record NewPassword(Invocation kvsh) {

    /// Reads the password.
    ///
    /// @param twice whether to show a prompt, and to ask a second time to detect typing errors;
    ///     otherwise reads a line without a prompt
    String read(String user, boolean twice) {
        if (!twice) {
            String[] words = kvsh.secret("").orElse("").strip().split("\\s", 2);
            if (words.length > 1) {
                kvsh.err().println("Warning: with --interactive=false, the password ends at its"
                        + " first blank.");
            }
            return words[0];
        }
        Optional<String> first = kvsh.secret("Password of " + user + ": ")
                .filter(password -> !password.isEmpty());
        if (first.isEmpty()) {
            throw Invocation.badArguments("empty password");
        }
        if (!first.equals(kvsh.secret(
                "Type password of " + user + " again for confirmation: "))) {
            throw Invocation.badArguments("given passwords are different");
        }
        AccessWarnings.ofPassword(first.get()).ifPresent(kvsh.err()::println);
        return first.get();
    }
}
