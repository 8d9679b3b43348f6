package kv.integration.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import kv.transport.tls.file.CertificateAuthority;

/// Gives each client a certificate of its own. A member keeps equal certificates only once, which
/// would hide a third of a connection's memory.
final class ClientCertificates {

    private static final char[] PASSWORD = "unused".toCharArray();
    /// One round of key derivation, instead of the thousands that a key store makes by default.
    private static final KeyStore.PasswordProtection PROTECTION = new KeyStore.PasswordProtection(
            PASSWORD, "PBEWithHmacSHA256AndAES_128", new PBEParameterSpec(new byte[8], 1));

    private final Instant expiry = Instant.now().plus(Duration.ofDays(1));
    private final CertificateAuthority authority;
    private final KeyPair keys;

    ClientCertificates() throws GeneralSecurityException, IOException {
        authority = CertificateAuthority.create(new X500Principal("CN=ca"), expiry);
        keys = CertificateAuthority.newKeys();
    }

    /// Writes the member's TLS files, and returns the flags that name them.
    List<String> writeMemberFiles(Path folder) throws GeneralSecurityException, IOException {
        return List.of("--client-cert-auth",
                "--cert-file=" + Files.writeString(
                        folder.resolve("member.pem"), CertificateAuthority.pem(issue())),
                "--key-file=" + Files.writeString(
                        folder.resolve("member.key"), CertificateAuthority.pem(keys.getPrivate())),
                "--trusted-ca-file=" + Files.writeString(folder.resolve("ca.pem"),
                        CertificateAuthority.pem(authority.certificate())));
    }

    SSLContext newClient() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", authority.certificate());
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        store.setEntry("own", new KeyStore.PrivateKeyEntry(
                keys.getPrivate(), new X509Certificate[] {issue()}), PROTECTION);
        var identity = KeyManagerFactory.getInstance("SunX509");
        identity.init(store, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private X509Certificate issue() throws GeneralSecurityException, IOException {
        return authority.sign(
                new X500Principal("CN=node"), keys.getPublic(), List.of("127.0.0.1"), expiry);
    }
}
