package kv.shell.command.access;

import java.util.Optional;
import kv.client.access.AccessWarnings;
import kv.shell.line.TypedBytes;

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
            String line = kvsh.secret("").orElse("");
            // etcdctl takes the first word. The whole line would give a script another password.
            if (line.chars().anyMatch(Character::isWhitespace)) {
                throw Invocation.badArguments("with --interactive=false, a password cannot contain"
                        + " a blank. Next: leave out that flag, and give the password twice.");
            }
            return line;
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

    /// Returns a password that a request can carry. It would have `?` for bytes that are not UTF-8.
    static String requireText(String password) {
        if (TypedBytes.isBinary(password) || TypedBytes.isDamaged(password)) {
            throw Invocation.badArguments("the password is not in UTF-8");
        }
        return password;
    }
}
