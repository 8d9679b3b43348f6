/// Tokens: a client logs in with its password once and then sends a token with each call.
///
/// [Tokens] is the interface, with one implementation per kind of `--auth-token`: [SimpleTokens]
/// are random and stored by every member, [SignedTokens] are JSON Web Tokens that every member with
/// the key can verify, and [NoTokens] disables tokens. [TokenOptions] parses the flag.
/// [SigningMethod] lists the signature algorithms, which Nimbus JOSE computes, and [TokenKeys]
/// reads the key files.
///
/// A signed token names its password in the claim `kvd_login`, a digest of the hash's salt, which
/// says nothing about the password.
///
/// Not here: passwords and permissions (kv.member.service.auth).
package kv.member.service.auth.token;
