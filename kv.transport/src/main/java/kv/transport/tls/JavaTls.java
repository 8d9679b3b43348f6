package kv.transport.tls;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import javax.net.ssl.SSLEngine;
import kv.transport.tls.file.Certificates;

/// The settings of Java's TLS that exist only for the whole process. Java reads its properties
/// before the first handshake.
final class JavaTls {

    /// Set by the programs `kvd` and `kvsh`. An application that uses kvd as a library decides for
    /// itself, because its own connections are affected too.
    static final String OWNS_PROCESS = "kvd.tls.process";

    private JavaTls() {
    }

    /// Called whenever certificates are loaded, so that a process without TLS pays nothing.
    static void adjust() {
        if (Boolean.getBoolean(OWNS_PROCESS)) {
            // What endHandshakes does for one connection, also for servers that do not use Netty.
            System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
            // A port has one certificate, so it needs no server name (SNI). If Java reads the name,
            // it ends the handshake for an underscore or a colon in it.
            System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
            Certificates.acceptEmptyNames();
        }
    }

    /// Makes further handshakes on an accepted connection fail. Otherwise a TLS 1.2 client may
    /// repeat the handshake as often as it likes, which costs the server far more CPU time than the
    /// client. TLS 1.3 has no second handshake, and BoringSSL refuses it by itself.
    static void endHandshakes(SSLEngine engine) {
        if (!(engine instanceof ReferenceCountedOpenSslEngine)
                && !engine.getSession().getProtocol().equals("TLSv1.3")) {
            engine.setEnabledCipherSuites(new String[0]);
        }
    }
}
