package kv.member.config;

import java.util.Optional;

/// Settings of user authentication.
///
/// @param token kind of token and its options, in the format of `--auth-token`
/// @param tokenTtlNs lifetime of an unused simple token; each use renews it
/// @param bcryptCost cost factor for hashes of new passwords; the work is two to the power of it
/// @param byCertificate whether the common name of a client certificate identifies a user
/// @param rootPassword present if a new or restored cluster is to begin with authentication
public record AuthConfig(String token, long tokenTtlNs, int bcryptCost, boolean byCertificate,
        Optional<RootPasswordFile> rootPassword) {
}
