package kv.fuzz.parser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.CertificateAuthority;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.x509.CertificateList;

/// A file of revocation lists. Only [BadTlsFile] may refuse it. If it is accepted, no serial number
/// may be missing that Bouncy Castle finds in a first list in DER.
public final class RevocationListsTarget implements Target {

    private final TlsFile file;

    public RevocationListsTarget(Path folder) {
        file = new TlsFile("--client-crl-file", folder.resolve("revoked"));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Files.deleteIfExists(file.path()); // ext4 would sync a file that is overwritten
        Files.write(file.path(), input);
        Set<BigInteger> revoked;
        try {
            revoked = Certificates.revoked(file);
        } catch (BadTlsFile refusal) {
            return false;
        }
        List<BigInteger> listed = listedFirst(input);
        assertTrue(revoked.containsAll(listed), () -> "read " + revoked + " instead of " + listed);
        return true;
    }

    private static List<BigInteger> listedFirst(byte[] input) {
        try (var in = new ASN1InputStream(input)) {
            return Stream.of(CertificateList.getInstance(in.readObject()).getRevokedCertificates())
                    .map(entry -> entry.getUserCertificate().getValue()).toList();
        } catch (IOException | RuntimeException noList) {
            return List.of();
        }
    }

    @Override
    public List<byte[]> seeds() throws GeneralSecurityException, IOException {
        Instant now = Instant.now();
        var authority = CertificateAuthority.create(
                new X500Principal("CN=a"), now.plus(1, ChronoUnit.DAYS));
        String empty = authority.signRevocationList(Map.of());
        String full = authority.signRevocationList(
                Map.of(BigInteger.TEN, now, BigInteger.ONE.shiftLeft(100), now));
        return List.of(Bytes.of(full), Bytes.of("# two lists\n" + empty + "text\n" + full),
                der(full), Bytes.join(der(empty), der(full)));
    }

    private static byte[] der(String pem) {
        return Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
    }
}
