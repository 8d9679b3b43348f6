package kv.transport.tls.chain;

/// The side of a connection that presents a certificate, as an extended key usage.
public enum Purpose {

    /// Accepts connections.
    SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
    /// Opens connections.
    CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

    private final String label;
    private final String id;

    Purpose(String label, String id) {
        this.label = label;
        this.id = id;
    }

    /// The name in OpenSSL's configuration.
    String label() {
        return label;
    }

    /// The object identifier.
    String id() {
        return id;
    }
}
