package kv.api.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Describes invisible characters at the ends of a password, without showing the password.
/// Stateless.
public final class PasswordWhitespace {

    private PasswordWhitespace() {
    }

    /// Returns a phrase such as `ends with a line break`; empty if both ends are visible.
    public static Optional<String> describe(String password) {
        if (password.isEmpty()) {
            return Optional.empty();
        }
        List<String> ends = new ArrayList<>();
        invisibleKind(password.codePointAt(0)).ifPresent(kind -> ends.add("begins with " + kind));
        invisibleKind(password.codePointBefore(password.length()))
                .ifPresent(kind -> ends.add("ends with " + kind));
        return ends.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", ends));
    }

    /// Returns a hint for a refused login, if whitespace may be the cause. The server tells a
    /// stranger nothing about the stored password, so the hint on root's file is only a guess.
    public static Optional<String> loginHint(String user, String password) {
        Optional<String> whitespace = describe(password);
        if (whitespace.isPresent()) {
            return Optional.of("The given password " + whitespace.get()
                    + ", which counts as part of the password.");
        }
        if (user.equals("root")) {
            return Optional.of("If root's password was set from a file, blanks and empty lines in"
                    + " that file are part of the password. The member's log warns of them.");
        }
        return Optional.empty();
    }

    private static Optional<String> invisibleKind(int character) {
        if (character == '\n' || character == '\r') {
            return Optional.of("a line break");
        }
        if (Character.isWhitespace(character) || Character.isSpaceChar(character)) {
            return Optional.of("a blank");
        }
        if (Character.isISOControl(character) || Character.getType(character) == Character.FORMAT) {
            return Optional.of("an invisible character");
        }
        return Optional.empty();
    }
}
