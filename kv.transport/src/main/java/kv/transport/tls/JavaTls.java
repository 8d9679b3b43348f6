package kv.transport.tls;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLEngine;
import kv.transport.tls.chain.CertificatePurpose;
import kv.transport.tls.file.Certificates;

/// The settings of Java's TLS. Most exist only for the whole process, as properties that Java reads
/// before the first handshake.
final class JavaTls {

    /// The system property that lets kvd change the TLS settings of the whole process. The programs
    /// `kvd` and `kvsh` set it. An application that uses kvd as a library decides for itself,
    /// because its own connections are affected too.
    static final String OWNS_PROCESS_PROPERTY = "kvd.tls.process";

    /// The data in a full record of TLS 1.3: Java subtracts the type and its padding from 16 KiB.
    static final int RECORD_BYTES = (16 << 10) - 1 - 16;

    private static final String MAX_CHAIN_PROPERTY = "jdk.tls.maxCertificateChainLength";
    private static final int MAX_CLIENT_CHAIN = 8;
    private static final int MAX_SERVER_CHAIN = 10;

    private JavaTls() {
    }

    /// Creates a handler that passes Java's engine exactly one record's data at a time. By default
    /// Netty would pass 16 KiB, and then copy the next data behind what Java has left of them.
    static SslHandler handler(SSLEngine engine) {
        SslHandler handler = new KeyRenewingHandler(engine, KeyLimits.BYTES_PER_KEY);
        handler.setWrapDataSize(RECORD_BYTES);
        return handler;
    }

    /// The most certificates that the peer may send, with either TLS library. The limit follows
    /// Java's system properties, because Java's TLS refuses a longer chain before kvd sees it.
    static int maxChainLength(CertificatePurpose other) {
        return Integer.getInteger(maxChainProperty(other), Integer.getInteger(MAX_CHAIN_PROPERTY,
                other == CertificatePurpose.CLIENT ? MAX_CLIENT_CHAIN : MAX_SERVER_CHAIN));
    }

    private static String maxChainProperty(CertificatePurpose other) {
        return other == CertificatePurpose.CLIENT
                ? "jdk.tls.server.maxInboundCertificateChainLength"
                : "jdk.tls.client.maxInboundCertificateChainLength";
    }

    /// Applies the process-wide TLS settings, if kvd owns the process. Called only before
    /// Java's TLS is used, so that a process without TLS pays nothing.
    static void applyProcessSettings() {
        if (Boolean.getBoolean(OWNS_PROCESS_PROPERTY)) {
            // Like disableRenegotiation, but process-wide, so also for servers without Netty.
            System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
            // A port has one certificate, so it needs no server name (SNI). If Java reads the name,
            // it ends the handshake for an underscore or a colon in it.
            System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
            for (CertificatePurpose other : CertificatePurpose.values()) {
                System.setProperty(maxChainProperty(other), String.valueOf(maxChainLength(other)));
            }
            KeyLimits.turnOffInJava();
            Certificates.acceptEmptyNames();
        }
    }

    /// Makes further handshakes on an accepted connection fail. Otherwise a TLS 1.2 client may
    /// repeat the handshake as often as it likes, which costs the server far more CPU time than the
    /// client. TLS 1.3 has no second handshake, and BoringSSL refuses it by itself.
    static void disableRenegotiation(SSLEngine engine) {
        if (!(engine instanceof ReferenceCountedOpenSslEngine)
                && !engine.getSession().getProtocol().equals("TLSv1.3")) {
            engine.setEnabledCipherSuites(new String[0]);
        }
    }
}
