package kv.transport.tls.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The reasons that are given for a refusal.
class RefusalsTest {

    private final ChainRules rules = new ChainRules(CertificatePurpose.CLIENT, Instant.now());

    @TempDir
    private Path directory;

    private GeneratedChain chain(String recipe) {
        return GeneratedChain.write(recipe, directory.resolve("0"));
    }

    private static List<X509Certificate> read(GeneratedChain chain, String file)
            throws IOException {
        return Certificates.read(new TlsFile(file, chain.folder().resolve(file)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "leaf:days=-2,-1 | expired since | Not After",
        "root:days=-2,-1 | its authority CN=root0: expired since | Not After",
        "mid:days=1,2 | its authority CN=mid0: not valid before | Not Before",
        "mid:sent=false | issued by CN=mid0 (Issuer), which is not among the authorities | ca.pem",
        "mid:purposes=server | its authority CN=mid0: is not for clientAuth | Extended Key Usage",
        "root:usage=sign | its authority CN=root0: lacks keyCertSign | Key Usage",
        "root:ca=true,0 | its authority CN=root0: allows only 0 | Basic Constraints",
        "mid:ca= | its authority CN=mid0: is not a CA | Basic Constraints",
        "root:permit=dns:b | its authority CN=root0: may not certify the name \"a.kv | Constraints",
        "leaf:signature=SHA1 | is signed with SHA1withRSA | Signature Algorithm",
        "leaf:signature=broken | cannot be verified with the key of CN=mid0 | Signature",
        "leaf:issuer=upper | spells or encodes the name of its authority | Issuer",
        "root:serial=-1 | its authority CN=root0: malformed: negative | Serial Number",
        "leaf:garbled=purposes | malformed | Extended Key Usage",
        "leaf:unknown=a leaf:critical=unknown | has a critical extension | 1.2.3.4",
        "mid:require=0 | has no policy | Certificate Policies"})
    void namesTheCertificateAndTheField(String traits, String start, String end)
            throws IOException {
        GeneratedChain chain = chain("root>mid>leaf " + traits);
        var authorities = new TrustedAuthorities(read(chain, "trusted.pem"), "(ca.pem)");
        String reason = assertThrows(CertificateRefusal.class,
                () -> ChainSearch.verify(read(chain, "sent.pem"), authorities, rules)).getMessage();
        assertTrue(reason.startsWith("the certificate of CN=leaf0: " + start)
                && reason.endsWith(end + ")"), reason);
    }

    @ParameterizedTest
    @CsvSource({"plain, leaf0", "joined, leaf0", "unsorted, leaf0", "last, leaf0", "bmp, leaf0",
        "t61, leaf0", "'a,CN=root', 'a,CN=root'", "empty,"})
    void readsTheLastCommonName(String form, String name) throws IOException {
        assertEquals(Optional.ofNullable(name), ChainRules.commonName(
                read(chain("root>leaf leaf:subject=" + form), "sent.pem").getFirst()));
    }

    /// A damaged certificate that Java's parser lets through is refused, and causes no other error.
    @Test
    void refusesDamagedCertificates() throws IOException, CertificateException {
        GeneratedChain chain =
                chain("root>leaf leaf:names=dns:a,ip:::1,uri:a://b/c,email:a@b leaf:ca=true,1"
                        + " leaf:permit=dns:a,net:10.0.0.0/8,email:a@b leaf:policies=1 leaf:map=1,2"
                        + " leaf:nomap=0 leaf:issuerid=a leaf:crl=uri:a leaf:access=uri:a"
                        + " leaf:usage=sign");
        var authorities = new TrustedAuthorities(read(chain, "trusted.pem"), "ca.pem");
        X509Certificate whole = read(chain, "sent.pem").getFirst();
        assertEquals(2, ChainSearch.verify(List.of(whole), authorities, rules).size());
        var random = new Random(1);
        int parsed = 0;
        for (int i = 0; i < 500; i++) {
            byte[] bytes = whole.getEncoded();
            bytes[random.nextInt(whole.getTBSCertificate().length)] ^= (byte) (1 << i % 8);
            for (X509Certificate damaged : parse(bytes)) {
                parsed++;
                assertThrows(CertificateRefusal.class,
                        () -> ChainSearch.verify(List.of(damaged), authorities, rules));
            }
        }
        assertTrue(parsed > 200, parsed + " parsed");
    }

    private static List<X509Certificate> parse(byte[] bytes) {
        try {
            return List.of((X509Certificate) CertificateFactory.getInstance("X.509", "SUN")
                    .generateCertificate(new ByteArrayInputStream(bytes)));
        } catch (GeneralSecurityException e) {
            return List.of();
        }
    }
}
