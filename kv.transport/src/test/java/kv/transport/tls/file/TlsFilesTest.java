package kv.transport.tls.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import kv.transport.tls.TlsProtocols;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsFilesTest {

    private static final Duration DAY = Duration.ofDays(1);

    /// A sequence with one field, whose length is 2^31 - 1 bytes according to its header.
    private static final byte[] FIELD_OF_2_GB =
            {0x30, 6, (byte) 0xa0, (byte) 0x84, 0x7f, -1, -1, -1};

    @TempDir
    private Path directory;
    private TestAuthority authority;

    @BeforeEach
    void makeAuthority() throws IOException {
        authority = new TestAuthority(directory);
    }

    private TlsIdentity read(String certificate, String key) throws BadTlsFile {
        return TlsIdentity.read(new TlsFile("--cert-file", directory.resolve(certificate)),
                new TlsFile("--key-file", directory.resolve(key)));
    }

    private String refusal(String certificate, String key) {
        return assertThrows(BadTlsFile.class, () -> read(certificate, key)).getMessage()
                .replace(directory + "/", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void readsAllKeyTypes(String algorithm) throws IOException {
        KeyPair pair = TestAuthority.keys(algorithm);
        Instant now = Instant.now();
        authority.write("a", authority.sign(new NewCertificate(
                new X500Principal("CN=a"), List.of(), now, now.plus(DAY)), pair));
        authority.writeKey("a", pair.getPrivate());
        assertEquals(pair.getPrivate(), read("a.pem", "a.key").key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA PRIVATE KEY", "EC PRIVATE KEY", "PRIVATE KEY"})
    void readsKeysInAllFormatsUnderAnyLabel(String label) throws IOException {
        KeyPair rsa = TestAuthority.keys("RSA");
        byte[] pkcs8 = rsa.getPrivate().getEncoded();
        byte[] pkcs1 = PrivateKeyInfo.getInstance(pkcs8).getPrivateKey().getOctets();
        assertEquals(rsa.getPrivate(), key(label, pkcs1));
        assertEquals(rsa.getPrivate(), key(label, pkcs8));

        ECPrivateKey ec = (ECPrivateKey) TestAuthority.keys("EC").getPrivate();
        byte[] sec1 = new org.bouncycastle.asn1.sec.ECPrivateKey(
                ec.getParams().getOrder().bitLength(), ec.getS(), PrivateKeyInfo
                        .getInstance(ec.getEncoded()).getPrivateKeyAlgorithm().getParameters())
                .getEncoded();
        assertEquals(ec.getS(), ((ECPrivateKey) key(label, sec1)).getS());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void derivesPublicKeys(String algorithm) throws GeneralSecurityException {
        KeyPair pair = TestAuthority.keys(algorithm);
        assertEquals(pair.getPublic(), PublicKeys.of(pair.getPrivate()));
    }

    /// The expectations are the results of Go's `pem.Decode`.
    @ParameterizedTest
    @CsvSource(delimiter = '|', ignoreLeadingAndTrailingWhitespace = false, value = {
        "(?m)^|# |false", "(?m)^|'  '|false", "^|\ufeff|false", "-----BEGIN|#$0|false",
        "-----END|#$0|false", "AQID|#$0|false", "==|''|false", "END X|END Y|false",
        "END X-----|$0 a|false", "^|'text\n'|true", "'\n'|' \r\n'|true", "AQID|'\tAQ ID'|true",
        "AQID|'Comment: a\n\n$0'|true", "^|'-----BEGIN X-----\nAAAA\n'|true", "'\n$'|''|true"})
    void findsPemBlocksAsGoDoes(String pattern, String replacement, boolean found) {
        byte[] bytes = {1, 2, 3, 4};
        String text = new Pem("X", bytes).text().replaceAll(pattern, replacement);
        Pem first = Pem.parse(text.getBytes(StandardCharsets.UTF_8)).getFirst();
        assertEquals(found, first.label().equals("X"), text);
        assertEquals(found, Arrays.equals(bytes, first.bytes()), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void readsAKeyWithAByteOrderMarkAndNamesThatOfACertificate(String charset) throws IOException {
        authority.issue("saved", "saved");
        var key = new TlsFile("--key-file", authority.file("saved.key"));
        var certificate = new TlsFile("--cert-file", authority.file("saved.pem"));
        var expected = PrivateKeys.read(key);
        for (Path file : List.of(key.path(), certificate.path())) {
            Files.write(file, ("\uFEFF" + Files.readString(file)).getBytes(charset));
        }
        assertEquals(expected, PrivateKeys.read(key));
        assertTrue(assertThrows(BadTlsFile.class, () -> Certificates.read(certificate))
                .getMessage().contains("byte order mark"));
    }

    @Test
    void namesTheEncodingOfAKeyInUtf16WithoutAMark() throws IOException {
        authority.issue("unmarked", "unmarked");
        var key = new TlsFile("--key-file", authority.file("unmarked.key"));
        Files.write(key.path(), Files.readString(key.path()).getBytes(StandardCharsets.UTF_16LE));
        assertTrue(assertThrows(BadTlsFile.class, () -> PrivateKeys.read(key))
                .getMessage().contains("save it as UTF-8"));
    }

    @Test
    void findsTheAuthoritiesOfTheSystem() throws IOException {
        X509Certificate bundled = authority.issue("bundled", "bundled");
        X509Certificate single = authority.issue("single", "single");
        Path folder = Files.createDirectory(directory.resolve("certs"));
        Files.createSymbolicLink(folder.resolve("any name"), authority.file("single.pem"));
        Files.writeString(folder.resolve("broken"), new Pem("CERTIFICATE", new byte[3]).text());
        assertEquals(List.of(bundled, single), Certificates.ofSystem(Map.of(
                "SSL_CERT_FILE", authority.file("bundled.pem").toString(),
                "SSL_CERT_DIR", directory.resolve("none") + ":" + folder)));
    }

    private java.security.PrivateKey key(String label, byte[] bytes) throws IOException {
        Path file = Files.writeString(directory.resolve("old.key"),
                "text before it\n" + new Pem(label, bytes).text());
        return PrivateKeys.read(new TlsFile("--key-file", file));
    }

    @Test
    void reportsTheInvalidFileAndTheReason() throws IOException {
        authority.issue("a", "a", "h");
        authority.issue("b", "b", "h");
        Files.writeString(directory.resolve("text"), "no PEM");
        Files.writeString(directory.resolve("broken.key"),
                new Pem("PRIVATE KEY", new byte[] {1, 2, 3}).text());
        Files.writeString(directory.resolve("length.key"),
                new Pem("EC PRIVATE KEY", FIELD_OF_2_GB).text());
        Files.writeString(directory.resolve("locked.key"),
                new Pem("ENCRYPTED PRIVATE KEY", new byte[] {1, 2, 3}).text());
        assertEquals("--cert-file none.pem: no such file", refusal("none.pem", "a.key"));
        assertEquals("--cert-file text: holds no certificate", refusal("text", "a.key"));
        assertEquals("--key-file a.pem: holds no private key", refusal("a.pem", "a.pem"));
        assertEquals("--key-file b.key: is not the key of the certificate in --cert-file a.pem"
                + " (the public keys differ)", refusal("a.pem", "b.key"));
        assertEquals("--key-file broken.key: the PRIVATE KEY is damaged, or its type is none of"
                + " [RSA, EC, EdDSA, RSASSA-PSS]", refusal("a.pem", "broken.key"));
        assertEquals("--key-file length.key: the EC PRIVATE KEY is damaged, or its type is none of"
                + " [RSA, EC, EdDSA, RSASSA-PSS]", refusal("a.pem", "length.key"));
        assertEquals("--key-file locked.key: the key is encrypted; store it without a passphrase",
                refusal("a.pem", "locked.key"));
    }

    @Test
    void reportsFieldsThatClientsReject() throws IOException {
        Instant now = Instant.now();
        authority.issue("old", now.minus(DAY.multipliedBy(2)), now.minus(DAY), "old", "h");
        authority.issue("young", now.plus(DAY), now.plus(DAY.multipliedBy(2)), "young", "h");
        authority.issue("nameless", "nameless");
        assertTrue(fault("old").endsWith("(Not After)"));
        assertTrue(fault("young").endsWith("(Not Before)"));
        assertTrue(fault("nameless").contains("(Subject Alternative Name)"));
    }

    private String fault(String file) throws IOException {
        List<String> faults = read(file + ".pem", file + ".key").faults(true);
        assertEquals(1, faults.size(), faults::toString);
        return faults.getFirst();
    }

    @Test
    void readsRevocationListsInBothFormats() throws IOException {
        BigInteger serial = authority.issue("a", "a").getSerialNumber();
        TlsFile revoked = new TlsFile("a", directory.resolve("a.pem"));
        authority.revoke(Certificates.read(revoked).getFirst());
        TlsFile text = new TlsFile("--client-crl-file", directory.resolve("crl.pem"));
        TlsFile bytes = new TlsFile("--client-crl-file", Files.write(
                directory.resolve("crl.der"), Pem.read(text).getFirst().bytes()));
        assertEquals(java.util.Set.of(serial), Certificates.revoked(text));
        assertEquals(java.util.Set.of(serial), Certificates.revoked(bytes));
    }

    /// A list that revokes one new certificate, as a text of one character for each byte.
    private String revocationList(String name, boolean der) throws IOException {
        authority.revoke(authority.issue(name, name));
        Pem list = Pem.read(new TlsFile("crl", directory.resolve("crl.pem"))).getFirst();
        return der ? new String(list.bytes(), StandardCharsets.ISO_8859_1)
                : "Revokes " + name + "\n" + list.text();
    }

    private int countRevoked(String content) throws IOException {
        return Certificates.revoked(new TlsFile("--client-crl-file", Files.writeString(
                directory.resolve("lists"), content, StandardCharsets.ISO_8859_1))).size();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesRevocationListsThatAreCutAnywhereButBetweenThem(boolean der) throws IOException {
        String first = revocationList("a", der);
        String both = first + revocationList("b", der);
        for (int length = 0; length <= both.length(); length++) {
            String cut = both.substring(0, length);
            String ended = der || cut.endsWith("\n") ? cut : cut + "\n";
            if (ended.equals(first) || ended.equals(both)) {
                assertEquals(ended.equals(both) ? 2 : 1, countRevoked(cut));
            } else {
                assertThrows(BadTlsFile.class, () -> countRevoked(cut), "cut at " + length);
            }
        }
    }

    @Test
    void readsRevocationListsThatAreIndentedOrHaveAByteOrderMark() throws IOException {
        String list = revocationList("a", false).replace("Revokes a\n", "");
        String mark = new String("\uFEFF".getBytes(StandardCharsets.UTF_8),
                StandardCharsets.ISO_8859_1);
        for (String written : List.of(mark + list, " " + list, list.indent(4))) {
            assertEquals(1, countRevoked(written), written);
            assertThrows(BadTlsFile.class, () -> countRevoked(written + written.substring(0, 99)));
        }
    }

    @Test
    void skipsNoRevocationListUnlessItIsAComment() throws IOException {
        String first = revocationList("a", false);
        String second = revocationList("b", false);
        for (String spoiled : List.of(second.indent(1), second.substring(0, 100) + "\n",
                second.replaceFirst("\nM", "\n"), second.replaceFirst("\nM", "\n?"),
                second.replace("-----BEGIN", "BEGIN"))) {
            assertThrows(BadTlsFile.class, () -> countRevoked(spoiled + first), spoiled);
        }
        assertEquals(1, countRevoked(first + "\n" + second.replaceAll("(?m)^", "# ")));
    }

    @ParameterizedTest
    @CsvSource({
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305, TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256"})
    void knowsCipherSuitesByTheNamesOfGo(String go, String java) {
        List<String> named = List.of("TLS_RSA_WITH_RC4_128_SHA", go);
        assertEquals(List.of(java), TlsProtocols.of("", "", named).cipherSuites());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "TLS1.1 | `` | `` | unexpected TLS version \"TLS1.1\" (must be one of: TLS1.2, TLS1.3)",
        "TLS1.3 | TLS1.2 | `` | min version (TLS1.3) is greater than max version (TLS1.2)",
        "TLS1.3 | `` | a | cipher suites cannot be configured when only TLS1.3 is enabled",
        "TLS1.2 | `` | TLS_RSA_WITH_RC4_128_SHA | this Java no longer offers any of the TLS cipher"
                + " suites [TLS_RSA_WITH_RC4_128_SHA]",
        "TLS1.2 | `` | foo | unexpected TLS cipher suite \"foo\""})
    void refusesVersionsAndSuitesInEtcdsWords(
            String least, String most, String suite, String text) {
        List<String> suites = suite.isEmpty() ? List.of() : List.of(suite);
        assertEquals(text, assertThrows(IllegalArgumentException.class,
                () -> TlsProtocols.of(least, most, suites)).getMessage());
    }
}
