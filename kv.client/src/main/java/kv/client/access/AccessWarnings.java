package kv.client.access;

import java.util.Optional;
import kv.api.text.PasswordWhitespace;
import kv.client.keys.KeyRange;

/// Recognizes passwords and permissions that are valid, but probably not meant. Stateless.
public final class AccessWarnings {

    private AccessWarnings() {
    }

    /// Returns a sentence if a new password has an invisible character at one of its ends.
    public static Optional<String> ofPassword(String password) {
        return PasswordWhitespace.describe(password).map(whitespace ->
                "Warning: the password " + whitespace + ", which counts as part of the password.");
    }

    /// Returns two sentences if a permission looks like one for many keys, but does not cover them.
    ///
    /// @param key the first key, as the tool shows it
    /// @param prefixOption how the user of the tool asks for a prefix
    public static Optional<String> ofPermission(KeyRange keys, String key, String prefixOption) {
        if (key.contains("*")) {
            return Optional.of("A * is no pattern, but a character of the key " + key + ". For all"
                    + " keys with a beginning, give it without * and with " + prefixOption + ".");
        }
        if (key.endsWith("/") && keys.end().isEmpty()) {
            return Optional.of("This permission is only for the key " + key
                    + " itself. For the keys in that folder, add " + prefixOption + ".");
        }
        return Optional.empty();
    }
}
