package kv.admin.guard;

import java.util.Map;

/// The login of one browser. Thread-safe.
///
/// @param id the secret in the browser's cookie
/// @param user name of the user; empty if the cluster has no users
/// @param login the user's login at the cluster
public record Session(String id, String user, Login login) {

    /// The user's current token at the cluster; empty if the cluster has no users.
    public String token() {
        return login.token();
    }

    /// The metadata that tells the cluster who calls.
    ///
    /// Without a token, a cluster would take the user from the console's own certificate. It does
    /// not do that for calls that are marked as coming through a gateway.
    public Map<String, String> credentials() {
        return token().isEmpty()
                ? Map.of("grpcgateway-accept", "application/json") : Map.of("token", token());
    }
}
