package kv.transport.tls.file;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import kv.transport.tls.chain.AlternativeNames;
import kv.transport.tls.chain.ChainRules;

/// The certificate and private key of one side of a connection.
///
/// @param chain the certificate, followed by its issuers
/// @param key private key of the first certificate
public record TlsIdentity(List<X509Certificate> chain, PrivateKey key) {

    private static final byte[] SAMPLE = {1, 2, 3};

    /// Reads the certificate and the key from their files.
    ///
    /// @throws BadTlsFile if a file cannot be read, or the key does not belong to the certificate
    public static TlsIdentity read(TlsFile certificate, TlsFile key) throws BadTlsFile {
        List<X509Certificate> chain = chain(Certificates.read(certificate));
        PrivateKey privateKey = PrivateKeys.read(key);
        if (!belongTogether(chain.getFirst().getPublicKey(), privateKey)) {
            throw new BadTlsFile(key, "is not the key of the certificate in " + certificate
                    + " (the public keys differ)");
        }
        return new TlsIdentity(chain, privateKey);
    }

    /// The first certificate and all that may be its issuers, the nearest ones first. Files may
    /// contain them in any order, more than once, or together with a whole bundle of others.
    private static List<X509Certificate> chain(List<X509Certificate> certificates) {
        List<X509Certificate> chain = new ArrayList<>(List.of(certificates.getFirst()));
        for (int i = 0; i < chain.size(); i++) {
            X500Principal issuer = chain.get(i).getIssuerX500Principal();
            chain.addAll(certificates.stream().distinct().filter(other -> !chain.contains(other)
                    && other.getSubjectX500Principal().equals(issuer)).toList());
        }
        return chain;
    }

    private static boolean belongTogether(PublicKey publicKey, PrivateKey privateKey) {
        String algorithm = switch (privateKey.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "EdDSA", "Ed25519" -> "EdDSA";
            case "RSASSA-PSS" -> "RSASSA-PSS";
            default -> "SHA256withRSA";
        };
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(privateKey);
            signature.update(SAMPLE);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(SAMPLE);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /// Reasons why peers may reject the certificate; each names the certificate field that is
    /// wrong.
    ///
    /// @param server whether the certificate is used to accept connections; clients then also check
    ///     its host names
    public List<String> faults(boolean server) {
        X509Certificate own = chain.getFirst();
        List<String> faults = new ArrayList<>();
        validity(own).ifPresent(fault -> faults.add("the certificate is " + fault));
        Optional<String> malformation = ChainRules.parseFault(own);
        AlternativeNames names = ChainRules.alternativeNames(own);
        if (malformation.isPresent()) {
            faults.add("the certificate is " + malformation.get());
        } else if (server && names.hosts().isEmpty() && names.addresses().isEmpty()) {
            faults.add("the certificate names no host (Subject Alternative Name), so clients"
                    + " will refuse it");
        }
        return faults;
    }

    /// Returns the reason if the certificate is expired or not yet valid; empty if it is valid now.
    public static Optional<String> validity(X509Certificate certificate) {
        return ChainRules.validityFault(certificate, Instant.now());
    }
}
