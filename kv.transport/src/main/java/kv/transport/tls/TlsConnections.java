package kv.transport.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.LazyX509Certificate;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import kv.transport.tls.file.Certificates;

/// Facts about a connection's TLS session for protocols. Call after the handshake, on the channel's
/// event loop.
public final class TlsConnections {

    private TlsConnections() {
    }

    /// Whether the connection uses TLS.
    public static boolean secure(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    /// The protocol negotiated by ALPN, such as `h2`; empty if there is none.
    public static String applicationProtocol(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        String agreed = tls == null ? null : tls.engine().getApplicationProtocol();
        return agreed == null ? "" : agreed;
    }

    /// The common name in the peer's certificate, which may be an empty text; empty if the peer
    /// presented no certificate.
    public static Optional<String> commonName(Channel channel) {
        return certificate(channel).map(found -> TlsNames.common(found).orElse(""));
    }

    static Optional<X509Certificate> certificate(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(parsed(
                    (X509Certificate) tls.engine().getSession().getPeerCertificates()[0])[0]);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        } catch (CertificateException e) {
            throw new IllegalStateException("a malformed certificate was admitted", e);
        }
    }

    /// Whether this side has presented the same certificate, as when a console calls its member.
    static boolean isOwn(Channel channel, X509Certificate certificate) {
        Certificate[] own = channel.pipeline().get(SslHandler.class).engine().getSession()
                .getLocalCertificates();
        return own != null && own.length > 0 && certificate.equals(own[0]);
    }

    /// The certificates that the peer has presented; none if they are not known.
    static X509Certificate[] chain(Channel channel) {
        return chain(channel.pipeline().get(SslHandler.class).engine());
    }

    static X509Certificate[] chain(SSLEngine engine) {
        try {
            Certificate[] presented = engine.getSession().getPeerCertificates();
            return Arrays.copyOf(presented, presented.length, X509Certificate[].class);
        } catch (SSLPeerUnverifiedException e) {
            return new X509Certificate[0];
        }
    }

    /// Parses the certificates that come from BoringSSL, which has only their bytes.
    static X509Certificate[] parsed(X509Certificate... chain) throws CertificateException {
        var parsed = new X509Certificate[chain.length];
        for (int i = 0; i < chain.length; i++) {
            parsed[i] = chain[i] instanceof LazyX509Certificate
                    ? Certificates.parse(chain[i].getEncoded()) : chain[i];
        }
        return parsed;
    }
}
