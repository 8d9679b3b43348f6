package kv.transport.tls.chain;

/// The side of a connection that presents a certificate, as an extended key usage.
public enum CertificatePurpose {

    /// The certificate of a TLS server, which accepts connections.
    SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
    /// The certificate of a TLS client, which opens connections.
    CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

    private final String label;
    private final String id;

    CertificatePurpose(String label, String id) {
        this.label = label;
        this.id = id;
    }

    /// The name of this extended key usage in OpenSSL's configuration.
    String label() {
        return label;
    }

    /// The object identifier of this extended key usage.
    String id() {
        return id;
    }
}
