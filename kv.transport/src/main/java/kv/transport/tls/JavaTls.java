package kv.transport.tls;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import javax.net.ssl.SSLEngine;
import kv.transport.tls.chain.Purpose;
import kv.transport.tls.file.Certificates;

/// The settings of Java's TLS that exist only for the whole process. Java reads its properties
/// before the first handshake.
final class JavaTls {

    /// Set by the programs `kvd` and `kvsh`. An application that uses kvd as a library decides for
    /// itself, because its own connections are affected too.
    static final String OWNS_PROCESS = "kvd.tls.process";

    private static final String MAX_CHAIN = "jdk.tls.maxCertificateChainLength";
    private static final int MAX_CLIENT_CHAIN = 8;
    private static final int MAX_SERVER_CHAIN = 10;

    private JavaTls() {
    }

    /// The most certificates that the other side may send, with either library. Java's properties
    /// change it, because Java's TLS refuses a longer chain before kvd sees it.
    static int maxChain(Purpose other) {
        return Integer.getInteger(maxChainProperty(other), Integer.getInteger(
                MAX_CHAIN, other == Purpose.CLIENT ? MAX_CLIENT_CHAIN : MAX_SERVER_CHAIN));
    }

    private static String maxChainProperty(Purpose other) {
        return other == Purpose.CLIENT ? "jdk.tls.server.maxInboundCertificateChainLength"
                : "jdk.tls.client.maxInboundCertificateChainLength";
    }

    /// Called whenever certificates are loaded, so that a process without TLS pays nothing.
    static void adjust() {
        if (Boolean.getBoolean(OWNS_PROCESS)) {
            // What endHandshakes does for one connection, also for servers that do not use Netty.
            System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
            // A port has one certificate, so it needs no server name (SNI). If Java reads the name,
            // it ends the handshake for an underscore or a colon in it.
            System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
            for (Purpose other : Purpose.values()) {
                System.setProperty(maxChainProperty(other), String.valueOf(maxChain(other)));
            }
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
