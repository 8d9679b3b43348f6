/// Reads certificates, private keys and revocation lists from files, and creates certificates.
///
/// [TlsIdentity] reads a certificate with its key, [Certificates] reads CA certificates and
/// revocation lists, [OwnCertificate] creates a self-signed certificate, and [CertificateAuthority]
/// signs those of others. An unusable file is reported as a [BadTlsFile]. [PrivateKeys] and
/// [PublicKeys] also read the keys that sign auth tokens. [WatchedFiles] reads such files again
/// when they change.
package kv.transport.tls.file;
