package kv.transport.tls;

import io.netty.channel.Channel;
import java.time.InstantSource;
import java.util.List;

/// TLS settings of one listening port.
///
/// @param context the port's certificates
/// @param asksClients whether clients must present a certificate
/// @param checksAddresses whether a client's address must match its certificate
/// @param takesPlain whether the port also accepts connections without TLS
public record TlsPort(
        TlsContext context, boolean asksClients, boolean checksAddresses, boolean takesPlain) {

    /// May read the authorities of the system.
    public TlsPort {
        if (asksClients) {
            context.expectCertificates();
        }
    }

    /// Adds the TLS handlers to the end of an accepted channel's pipeline. Must be called on the
    /// channel's event loop. The connection is [closed when its certificate is
    /// revoked][TlsContext#closeWhenRevoked].
    ///
    /// @param applicationProtocols protocols offered by ALPN, the preferred one first
    /// @param refused called when a handshake fails or the client is rejected
    public void secure(Channel channel, List<String> applicationProtocols, Runnable refused) {
        secure(channel, "client", applicationProtocols, refused);
    }

    /// Like [#secure(Channel, List, Runnable)], for any kind of port.
    ///
    /// @param endpoint the port in the log, such as `client` or `peer`
    public void secure(
            Channel channel, String endpoint, List<String> applicationProtocols, Runnable refused) {
        secure(channel, endpoint, applicationProtocols, refused,
                new ClientHandshakes(InstantSource.system()));
    }

    /// Like [#secure(Channel, String, List, Runnable)], and records the outcome in `handshakes`.
    public void secure(Channel channel, String endpoint, List<String> applicationProtocols,
            Runnable refused, ClientHandshakes handshakes) {
        channel.pipeline().addLast(new FirstTlsRecordDecoder(takesPlain,
                hello -> context.accept(asksClients, applicationProtocols, new ClientHello(hello)),
                new HandshakeCheck(endpoint, checksAddresses, context, refused, handshakes)));
    }
}
