package kv.member.service.auth.plugin;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A login for which a plugin is responsible.
///
/// @param token the password, if it is a token: the client then goes on with that token
/// @param check starts the check. Its result is the user, or empty if the client is not admitted;
///     it fails if there is no verdict
public record PluginLogin(
        Optional<String> token, Supplier<CompletableFuture<Optional<String>>> check) {

    /// Leaves the token out, so that it never appears in logs.
    @Override
    public String toString() {
        return "a login through a plugin";
    }
}
