package kv.transport.tls.chain;

import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/// The trusted certificates, indexed by subject. Immutable.
public final class TrustedAuthorities {

    private final Map<X500Principal, List<X509Certificate>> bySubject;
    private final String source;

    /// @param source where the certificates are from, for messages
    public TrustedAuthorities(Collection<X509Certificate> certificates, String source) {
        this.bySubject = certificates.stream().distinct()
                .collect(Collectors.groupingBy(X509Certificate::getSubjectX500Principal));
        this.source = source;
    }

    List<X509Certificate> withSubject(X500Principal subject) {
        return bySubject.getOrDefault(subject, List.of());
    }

    boolean contains(X509Certificate certificate) {
        return withSubject(certificate.getSubjectX500Principal()).contains(certificate);
    }

    String source() {
        return source;
    }
}
