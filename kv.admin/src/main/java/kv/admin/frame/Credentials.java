package kv.admin.frame;

import java.util.Map;

/// Tells the cluster who calls. Thread-safe.
public interface Credentials {

    /// The metadata for the next call, with the user's current token.
    Map<String, String> metadata();

    /// Tries to replace the user's token by a token that restarted members know too. Blocks.
    ///
    /// Call this only after a member has accepted the current token. Otherwise a login that has
    /// expired would come back.
    void renew();
}
