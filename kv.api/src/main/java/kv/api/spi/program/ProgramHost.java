package kv.api.spi.program;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.Metrics;
import kv.api.spi.transport.TransportProvider;

/// What kvd offers to a program. Any thread.
public interface ProgramHost {

    /// Creates a log whose records carry the name of the class `source`.
    ProgramLog log(Class<?> source);

    /// Registers a running part of the program. It is closed when the process ends, the part
    /// registered last first.
    ///
    /// @return the part
    <T extends AutoCloseable> T add(T part);

    /// Looks up the client endpoints of a cluster in DNS, like the flag `--discovery-srv` of etcd's
    /// proxies.
    ///
    /// @throws ProgramRefusal if the lookup fails
    List<ServiceRecord> discover(Discovery discovery);

    /// Creates a session with a cluster. The caller closes it.
    ///
    /// @throws ProgramRefusal if the options are not valid
    ClientSession connect(ClientOptions options);

    /// The port at a URL, reached by the transport for its scheme. No TLS is added, whatever the
    /// scheme: the bytes arrive as they are written.
    ///
    /// @return empty if no transport has the scheme
    default Optional<RemotePort> remote(URI url) {
        return Optional.empty();
    }

    /// The transport for a URL's scheme, for a program that has event loops of its own.
    ///
    /// @return empty if no transport has the scheme
    default Optional<TransportProvider> transport(String scheme) {
        return Optional.empty();
    }

    /// Creates the TLS context for client connections that the program opens without a
    /// [ClientSession].
    ///
    /// @throws ProgramRefusal if a file cannot be used
    SSLContext certificates(ClientTls tls);

    /// The user that members see in a client certificate: its common name, or an empty text.
    ///
    /// @param option the flag that names the file, for messages
    /// @throws ProgramRefusal if the file cannot be used
    default String commonName(String option, Path certificate) {
        throw new ProgramRefusal("TLS is not available for " + option);
    }

    /// Loads the certificates of a port that the program opens itself, for HTTP/1.1.
    ///
    /// @return creates the server side of each connection, with the current files
    /// @throws ProgramRefusal if a file cannot be used
    default Supplier<SSLEngine> engines(URI url, ProgramPort.Tls tls) {
        throw new ProgramRefusal("TLS is not available for " + url);
    }

    /// The metrics of the process.
    Metrics metrics();

    /// Serves clients until the program ends.
    ///
    /// @param services offered through all installed protocols
    /// @param pages path handlers for plain HTTP requests
    /// @return the URL with the actual port
    /// @throws ProgramRefusal if the address or a certificate cannot be used
    URI serve(ProgramPort port, Services services, List<HttpHandler> pages);

    /// The parameters of a lookup in DNS.
    ///
    /// @param domain the domain that has the records `_etcd-client-ssl._tcp` and
    ///     `_etcd-client._tcp`
    /// @param service suffix of these record names; empty for none
    /// @param insecure whether to return all endpoints. Otherwise only those that respond over TLS
    ///     are returned
    /// @param authorities PEM file with the CA certificates that verify the endpoints; without it
    ///     their certificates are not verified
    record Discovery(
            String domain, String service, boolean insecure, Optional<Path> authorities) {
    }
}
