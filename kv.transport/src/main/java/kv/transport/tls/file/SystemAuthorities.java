package kv.transport.tls.file;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.net.SystemCaFiles;

/// Parses the certificates in the [SystemCaFiles], and skips malformed ones.
final class SystemAuthorities {

    private SystemAuthorities() {
    }

    static List<X509Certificate> read(Map<String, String> environment) {
        return SystemCaFiles.read(environment).flatMap(content -> Pem.parse(content).stream())
                .filter(block -> block.label().equals("CERTIFICATE"))
                .flatMap(block -> certificate(block).stream()).distinct().toList();
    }

    private static Optional<X509Certificate> certificate(Pem block) {
        try {
            return Optional.of(CertificateParser.parse(block.bytes()));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }
}
