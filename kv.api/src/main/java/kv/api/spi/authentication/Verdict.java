package kv.api.spi.authentication;

import java.time.Instant;
import java.util.Objects;

/// The result of the check of a [Credential].
public sealed interface Verdict {

    /// The credential is valid. The member admits the client only if the user exists and is not
    /// `root`; the rights are those of the user's roles.
    ///
    /// @param user the name of a user of the cluster. Give it a prefix, so that others cannot
    ///     choose the name of a user that was meant for somebody else
    /// @param expiry when the token expires. It does not apply to a password, for which the client
    ///     gets one of the cluster's own tokens
    record Valid(String user, Instant expiry) implements Verdict {

        /// Rejects null.
        public Valid {
            Objects.requireNonNull(user, "user");
            Objects.requireNonNull(expiry, "expiry");
        }

        /// The verdict on a password, or on a token that does not expire.
        public Valid(String user) {
            this(user, Instant.MAX);
        }
    }

    /// The credential is wrong, or no longer valid.
    ///
    /// @param reason for the member's log, not for the client; must not contain the secret
    record Invalid(String reason) implements Verdict {
    }
}
