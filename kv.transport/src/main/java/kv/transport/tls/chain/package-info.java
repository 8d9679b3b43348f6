/// Verifies certificate chains with the verdicts of Go's `crypto/x509`, and thus of etcd. Java's
/// PKIX differs in both directions: for example, it ignores the dates and limits of a trusted
/// certificate, and demands key usages that Go does not look at.
///
/// Read [ChainSearch], which looks for a path to one of the [TrustedAuthorities], then
/// [ChainRules], which a path must satisfy. [CertificateFields] is what they read of a certificate,
/// with Bouncy Castle's DER parser. The JDK verifies the signatures.
///
/// The rules, by field:
///
/// - Issuer: a chain leads to a certificate in the CA file, or the certificate itself is in it.
///   Names must be equal byte for byte; key identifiers need not match.
/// - Not Before, Not After: every certificate of the chain is valid now, the one in the CA file
///   too.
/// - Basic Constraints: every authority is a CA, and its path length holds. A root may have version
///   1 instead.
/// - Key Usage: an authority with a key usage has `keyCertSign`. That of a client or server is
///   ignored.
/// - Extended Key Usage: every certificate of the chain that has one allows `clientAuth` for a
///   client, and `serverAuth` for a server. A member is both to its peers.
/// - Subject Alternative Name: it has the host of a server; the common name does not count. `*`
///   stands for the whole first label.
/// - Name Constraints, Policies: they hold for the whole chain. Constraints apply to alternative
///   names, not to the subject.
/// - Key and signature: RSA of 1024 to 8192 bits, ECDSA with P-256, P-384 or P-521, or Ed25519;
///   SHA-256 or better, except in the CA file.
/// - Other extensions: an unknown one must not be critical, and a known one must be well-formed.
/// - Subject: it may be empty. The user is the last common name, also in `C=DE+CN=root`.
///
/// Not here: files, revocation, and the names that a port allows.
package kv.transport.tls.chain;
