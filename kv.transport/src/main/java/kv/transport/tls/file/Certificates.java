package kv.transport.tls.file;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Reads certificates and revocation lists.
public final class Certificates {

    private static final byte DER_SEQUENCE = 0x30;

    private Certificates() {
    }

    /// Reads all certificates of a PEM file, in the order of the file.
    ///
    /// @throws BadTlsFile if the file contains no certificate, or a malformed one
    public static List<X509Certificate> read(TlsFile file) throws BadTlsFile {
        List<X509Certificate> certificates = new ArrayList<>();
        List<Pem> parts = Pem.read(file);
        for (Pem part : parts) {
            if (part.label().equals("CERTIFICATE")) {
                certificates.add(certificate(file, part.bytes()));
            }
        }
        if (certificates.isEmpty()) {
            throw new BadTlsFile(file, Pem.lacks(parts, "certificate"));
        }
        return certificates;
    }

    private static X509Certificate certificate(TlsFile file, byte[] encoded) throws BadTlsFile {
        try {
            return CertificateParser.parse(encoded);
        } catch (CertificateException e) {
            throw new BadTlsFile(file, "malformed certificate: " + e.getMessage());
        }
    }

    /// Parses one certificate in DER, like those in files.
    public static X509Certificate parse(byte[] encoded) throws CertificateException {
        return CertificateParser.parse(encoded);
    }

    /// Reads the serial numbers of the revoked certificates from revocation lists (CRL).
    ///
    /// @throws BadTlsFile if the file has anything but complete lists
    public static Set<BigInteger> revoked(TlsFile file) throws BadTlsFile {
        return RevokedCertificates.read(file, List.of()).serials();
    }

    static Set<BigInteger> serials(X509CRL list) {
        Set<BigInteger> serials = new HashSet<>();
        if (list.getRevokedCertificates() != null) {
            list.getRevokedCertificates().forEach(entry -> serials.add(entry.getSerialNumber()));
        }
        return serials;
    }

    /// Reads lists in PEM or DER. Nothing is skipped, because a list that is missed admits its
    /// certificates.
    static List<X509CRL> revocationLists(TlsFile file) throws BadTlsFile {
        List<X509CRL> found = new ArrayList<>();
        try {
            for (Pem part : Pem.readWhole(file)) {
                addLists(part.bytes(), found);
            }
        } catch (CRLException e) {
            throw new BadTlsFile(file, "not a certificate revocation list: " + e.getMessage());
        }
        return found;
    }

    /// Reads one list in DER after the other. Only white space may follow the last.
    private static void addLists(byte[] lists, List<X509CRL> found) throws CRLException {
        int end = new String(lists, StandardCharsets.ISO_8859_1).stripTrailing().length();
        var in = new ByteArrayInputStream(lists);
        do {
            // Java would search anything else for PEM, and skip what it does not know.
            if (in.available() == 0 || lists[lists.length - in.available()] != DER_SEQUENCE) {
                throw new CRLException("neither DER nor a complete PEM block");
            }
            found.add((X509CRL) CertificateParser.javaFactory().generateCRL(in));
        } while (lists.length - in.available() < end);
    }

    /// Reads the authorities of the system.
    ///
    /// @param environment may have `SSL_CERT_FILE` and `SSL_CERT_DIR`
    public static List<X509Certificate> ofSystem(Map<String, String> environment) {
        return SystemAuthorities.read(environment);
    }

    /// Makes Java's TLS parse the certificates of peers like those in files, which may have empty
    /// names. This adds a security provider to the whole process.
    public static void acceptEmptyNames() {
        CertificateParser.install();
    }
}
