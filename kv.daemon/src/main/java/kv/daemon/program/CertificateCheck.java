package kv.daemon.program;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import kv.api.spi.client.ClientTls;
import kv.api.spi.program.ServiceRecord;

/// Checks the certificates of discovered endpoints. A trusted authority must have issued them, for
/// the discovery domain or for the endpoint's host.
///
/// @param tls the TLS context that trusts the authorities
record CertificateCheck(SSLContext tls) {

    static final int TIMEOUT_MS = 5_000;

    /// Creates a check that trusts the CA certificates in a PEM file.
    ///
    /// @throws kv.api.spi.program.ProgramRefusal if the file cannot be used
    static CertificateCheck trusting(Path authorities) {
        return new CertificateCheck(PortCertificates.of(new ClientTls(
                Optional.empty(), Optional.empty(), Optional.of(authorities), false)).current());
    }

    /// Connects to an endpoint and verifies its certificate.
    ///
    /// @throws IOException if the endpoint does not respond, or its certificate is not valid
    void check(ServiceRecord record, String domain) throws IOException {
        try {
            handshake(record, domain);
        } catch (IOException e) {
            handshake(record, record.host());
        }
    }

    private void handshake(ServiceRecord record, String name) throws IOException {
        try (Socket plain = EndpointDiscovery.connect(record);
                SSLSocket socket = (SSLSocket) tls.getSocketFactory()
                        .createSocket(plain, name, record.port(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
        }
    }
}
