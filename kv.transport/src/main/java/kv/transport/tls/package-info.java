/// TLS with certificates in PEM files, as etcd uses them. The implementation is Java's, or
/// BoringSSL where [BoringTls][kv.transport.tls.BoringTls] allows it.
///
/// Read [TlsSettings] (the configuration of one side), then [TlsContext], which creates the TLS
/// handler of each connection. [TlsFiles][kv.transport.tls.TlsFiles] follows changes of the files,
/// and [TlsContent][kv.transport.tls.TlsContent] is what `kv.transport.tls.file` has read from
/// them.
/// [CheckedTrust][kv.transport.tls.CheckedTrust] decides on the peer's certificate, with the rules
/// of `kv.transport.tls.chain`.
///
/// The provider is chosen for each connection from its first record. TLS 1.2 is always Java's,
/// because BoringSSL would accept signatures with SHA-1 there. With TLS 1.3 and the default
/// setting:
///
/// - A port that asks for no certificate uses BoringSSL.
/// - A port that asks for one uses it for kvd members, which offer `kvd-boringssl` by ALPN if their
///   certificate suits, and for clients that offer only the key exchange X25519MLKEM768, which
///   Java's lacks. For other clients and members it uses Java's.
/// - A member connects to its peers with BoringSSL. After a failed handshake it connects again at
///   once with Java's, and stays with it for that peer until its own files change.
/// - The console, `kvsh`, the gRPC proxy's connections to members, and kvd as a library without
///   netty-tcnative use Java's.
/// - So does a program whose own certificate BoringSSL cannot verify, and one that connects to a
///   host name with an underscore.
///
/// Signatures in a handshake are RSA, RSA-PSS or ECDSA with SHA-256 or better, or EdDSA. Without
/// `--cipher-suites`, TLS 1.2 has Go's suites, and those with DHE or with CBC and SHA-2.
///
/// Repeated refusals of one address for one reason are summed in a line a minute, and so are those
/// of a peer for its cluster, version or id. Beyond 100 such pairs, only their total is logged.
///
/// Not here: the flags that name the files, and how a protocol uses the name in a certificate.
package kv.transport.tls;
