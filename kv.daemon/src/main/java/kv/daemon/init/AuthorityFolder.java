package kv.daemon.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import kv.api.process.DurableFile;
import kv.transport.tls.file.CertificateAuthority;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import kv.transport.tls.file.TlsIdentity;

/// The folder `authorities`, with all generations of the authorities and every private key. A key
/// in it is never replaced or deleted.
final class AuthorityFolder {

    private static final Duration VALIDITY = Duration.ofDays(3_650);

    private final Path folder;
    /// New keys wait here, so that a refused command or a dry run leaves none behind.
    private final Map<Path, String> unsavedKeys = new HashMap<>();
    /// Likewise for new authorities, by the path of the certificate.
    private final Map<Path, CertificateAuthority> unsavedAuthorities = new HashMap<>();

    AuthorityFolder(Path root) {
        folder = root.resolve("authorities");
    }

    /// Creates both authorities of a generation, unless their keys exist already.
    void create(int generation, Instant now) throws IOException, GeneralSecurityException {
        for (String name : CertificateRole.AUTHORITIES) {
            if (!Files.exists(file(name, generation, ".key"))) {
                var authority = CertificateAuthority.create(new X500Principal(
                        "CN=" + name + " " + ClusterDescription.newToken() + ",O=kvd"),
                        now.plus(VALIDITY));
                unsavedAuthorities.put(file(name, generation, ".pem"), authority);
            }
        }
    }

    /// Renames the keys of a generation whose creation is undone. A later rotation must not use
    /// them, because the folder may have leaked by then. The operator's own authorities stay.
    void retire(int generation) throws IOException {
        String mark = ".undone-" + ClusterDescription.newToken();
        for (String name : CertificateRole.AUTHORITIES) {
            if (Files.exists(file(name, generation, ".key")) && isMadeByInit(name, generation)) {
                for (String suffix : List.of(".pem", ".key")) {
                    DurableFile.write(file(name, generation, mark + suffix), DurableFile.PRIVATE,
                            Files.readString(file(name, generation, suffix)));
                }
                Files.delete(file(name, generation, ".key"));
            }
        }
    }

    /// Whether [#create] has made both authorities, and the operator has supplied neither. Their
    /// names tell, also after an interrupted command.
    boolean areMadeByInit(int generation) throws IOException {
        for (String name : CertificateRole.AUTHORITIES) {
            if (!isMadeByInit(name, generation)) {
                return false;
            }
        }
        return true;
    }

    private boolean isMadeByInit(String name, int generation) throws IOException {
        return certificate(name, generation).getSubjectX500Principal().getName()
                .matches("CN=" + name + " \\p{XDigit}{16},O=kvd");
    }

    X509Certificate certificate(String name, int generation) throws IOException {
        Path file = file(name, generation, ".pem");
        return unsavedAuthorities.containsKey(file)
                ? unsavedAuthorities.get(file).certificate() : read(file);
    }

    private Path file(String name, int generation, String suffix) {
        return folder.resolve(name + (generation == 1 ? "" : "-" + generation) + suffix);
    }

    CertificateAuthority signer(String name, int generation) throws IOException {
        Path file = file(name, generation, ".pem");
        if (unsavedAuthorities.containsKey(file)) {
            return unsavedAuthorities.get(file);
        }
        TlsIdentity own = TlsIdentity.read(new TlsFile("the authority", file),
                new TlsFile("its key", file(name, generation, ".key")));
        if (!own.key().getAlgorithm().equals("EC")) {
            throw new InitRefusal("the authority " + file + " needs a key on an elliptic curve");
        }
        return new CertificateAuthority(own.chain().getFirst(), own.key());
    }

    /// The certificates of an authority's trusted generations, in PEM format.
    String bundle(String name, IssuedCertificates issued)
            throws IOException, GeneralSecurityException {
        var text = new StringBuilder();
        for (int generation : issued.trustedGenerations()) {
            Path file = file(name, generation, ".pem");
            String pem = unsavedAuthorities.containsKey(file)
                    ? CertificateAuthority.pem(certificate(name, generation))
                    : Files.readString(file);
            text.append(pem.strip()).append('\n');
        }
        return text.toString();
    }

    /// Members would refuse each other while an authority that was swapped by hand reaches them.
    void requireUnchanged(String name, IssuedCertificates issued) throws IOException {
        Path file = file(name, issued.signingGeneration(), ".pem");
        var signed = issued.all().filter(entry -> entry.generation() == issued.signingGeneration()
                && entry.role().authority().equals(name)).toList();
        for (var entry : signed) {
            if (hasSigned(read(file).getPublicKey(), entry.certificate())) {
                return;
            }
        }
        if (!signed.isEmpty()) {
            throw new InitRefusal(file + " has not signed the cluster's certificates. Put the"
                    + " former authority back, and replace it with: kvd init authority");
        }
    }

    private static boolean hasSigned(PublicKey key, X509Certificate certificate) {
        try {
            certificate.verify(key);
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }

    static X509Certificate read(Path file) throws IOException {
        return Certificates.read(new TlsFile("the certificate", file)).getFirst();
    }

    void addKey(PublicKey key, String privatePem) {
        unsavedKeys.put(keyFile(key), privatePem);
    }

    /// The private key in PEM format; empty if only its owner has it.
    Optional<String> privateKey(PublicKey key) throws IOException {
        return Files.exists(keyFile(key)) ? Optional.of(Files.readString(keyFile(key)))
                : Optional.ofNullable(unsavedKeys.get(keyFile(key)));
    }

    void saveKeys() throws IOException, GeneralSecurityException {
        DurableFile.createFolder(folder);
        for (var authority : unsavedAuthorities.entrySet()) {
            Path file = authority.getKey();
            DurableFile.write(file, DurableFile.PUBLIC,
                    CertificateAuthority.pem(authority.getValue().certificate()));
            DurableFile.write(folder.resolve(file.getFileName().toString().replace(".pem", ".key")),
                    DurableFile.PRIVATE, CertificateAuthority.pem(authority.getValue().key()));
        }
        unsavedAuthorities.clear();
        for (var key : unsavedKeys.entrySet()) {
            DurableFile.createFolder(key.getKey().getParent());
            DurableFile.write(key.getKey(), DurableFile.PRIVATE, key.getValue());
        }
        unsavedKeys.clear();
    }

    private Path keyFile(PublicKey key) {
        return folder.resolve("keys").resolve(
                WrittenFiles.checksum(HexFormat.of().formatHex(key.getEncoded())) + ".key");
    }
}
