package kv.server.trust;

import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.Authorities;
import kv.api.report.TrustReport.Port;
import kv.api.report.TrustReport.Revocations;
import kv.member.config.PortSecurity;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.TlsState;
import kv.transport.tls.file.TlsFile;

/// Describes what one kind of port with TLS has in use. Reads no file. Any thread.
public final class PortTrust {

    private final String name;
    private final PortSecurity security;
    private final TlsContext context;
    /// The list that [#revocations] describes. A long list is not hashed again for each scrape.
    private Set<BigInteger> describedSerials;
    private Revocations revocations;

    /// @param name one of the names of ports in [TrustReport]
    public PortTrust(String name, PortSecurity security, TlsContext context) {
        this.name = name;
        this.security = security;
        this.context = context;
    }

    String name() {
        return name;
    }

    TlsContext context() {
        return context;
    }

    String revocationFile() {
        return path(security.server().revoked());
    }

    Port report() {
        TlsSettings settings = security.server();
        TlsState state = context.state();
        var certificate = new TrustReport.Certificate(path(settings.certificate()),
                state.certificate().map(TrustReport::digest).orElse(""));
        var authorities = new Authorities(path(settings.authorities()),
                TrustReport.digests(state.authorities()), state.hasDroppedAuthority());
        return new Port(name, security.asksCallers(), certificate, authorities, revocations(),
                state.failures());
    }

    private synchronized Revocations revocations() {
        Set<BigInteger> serials = context.revoked().serials();
        if (!serials.equals(describedSerials)) {
            revocations = Revocations.of(revocationFile(), serials);
        }
        describedSerials = serials;
        return revocations;
    }

    private static String path(Optional<TlsFile> file) {
        return file.map(named -> named.path().toAbsolutePath().toString()).orElse("");
    }
}
