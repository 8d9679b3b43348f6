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
/// Not here: the flags that name the files, and how a protocol uses the name in a certificate.
package kv.transport.tls;
