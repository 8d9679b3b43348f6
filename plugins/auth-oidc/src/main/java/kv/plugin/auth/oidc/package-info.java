/// The authentication plugin `oidc`.
///
/// [OidcProvider] has the settings. [OidcAuthenticator] verifies the signature of a token with the
/// [IssuerKeys], which [IssuerClient] fetches, and [ClaimRules] then maps its claims to a user.
///
/// Keys are fetched at most every ten seconds. While the issuer is down, the member asks again at
/// that interval, and logs each new reason of the failure.
package kv.plugin.auth.oidc;
