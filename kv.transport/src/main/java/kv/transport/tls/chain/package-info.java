/// Verifies certificate chains with the verdicts of Go's `crypto/x509`, and thus of etcd. Java's
/// PKIX differs in both directions: for example, it ignores the dates and limits of a trusted
/// certificate, and demands key usages that Go does not look at.
///
/// Read [ChainSearch], which looks for a path to one of the [Authorities], then [ChainRules], which
/// a path must satisfy. [Fields] is what they read of a certificate, with Bouncy Castle's DER
/// parser. The JDK verifies the signatures.
///
/// Not here: files, revocation, and the names that a port allows.
package kv.transport.tls.chain;
