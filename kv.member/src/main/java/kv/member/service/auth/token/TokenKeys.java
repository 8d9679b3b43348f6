package kv.member.service.auth.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import kv.member.log.Log;
import kv.member.service.auth.token.SigningMethod.Family;
import kv.transport.tls.file.PrivateKeys;
import kv.transport.tls.file.PublicKeys;
import kv.transport.tls.file.WatchedFiles;

/// The keys of signed tokens. Follows changes of their files. Any thread.
///
/// If a changed file cannot be read or has no suitable key, the old keys stay in use, and a warning
/// is logged.
final class TokenKeys {

    private static final Log LOG = Log.of(TokenKeys.class);

    private final SigningMethod method;
    private final Optional<Path> publicFile;
    private final Optional<Path> privateFile;
    private final WatchedFiles<Pair> files;
    private volatile WatchedFiles.Version<Pair> used;

    /// The keys for one signing method.
    ///
    /// @param signing signs tokens; empty if this member can only verify them
    /// @param checking verifies tokens
    record Pair(Optional<JWSSigner> signing, JWSVerifier checking) {
    }

    /// Reads a key of the given type (a JDK name) from the bytes of a file.
    private interface KeyParser<K> {
        K parse(byte[] content, String type) throws GeneralSecurityException;
    }

    /// Reads the key files.
    ///
    /// @throws IOException if a file cannot be read
    /// @throws GeneralSecurityException if a key is missing or cannot be used with the signing
    ///     method
    TokenKeys(SigningMethod method, Optional<Path> publicFile, Optional<Path> privateFile)
            throws IOException, GeneralSecurityException {
        this.method = method;
        this.publicFile = publicFile;
        this.privateFile = privateFile;
        files = new WatchedFiles<>(
                Stream.concat(publicFile.stream(), privateFile.stream()).toList(), this::read);
        used = files.start(read()).latest();
    }

    /// The keys that were last read. Never waits for a file.
    Pair pair() {
        if (files.latest() != used) {
            useLatest();
        }
        return used.content();
    }

    private synchronized void useLatest() {
        WatchedFiles.Version<Pair> latest = files.latest();
        if (latest.content() != used.content()) {
            LOG.info("reloaded the token keys", "method", method.name());
        }
        if (latest != used && latest.failure().isPresent()) {
            LOG.warn("cannot reload the token keys; the old ones stay in use",
                    "error", latest.failure().get());
        }
        used = latest;
    }

    void close() {
        files.close();
    }

    private Pair read() throws IOException, GeneralSecurityException {
        try {
            return method.family() == Family.HMAC ? secret() : keyPair();
        } catch (JOSEException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    private Pair keyPair() throws IOException, GeneralSecurityException, JOSEException {
        Optional<PrivateKey> key = privateFile.isEmpty() ? Optional.empty()
                : Optional.of(key(privateFile.get(), PrivateKeys::parse));
        JWSVerifier checking = method.verifier(publicFile.isEmpty()
                ? PublicKeys.of(key.orElseThrow(TokenKeys::missing))
                : key(publicFile.get(), PublicKeys::parse));
        if (key.isEmpty()) {
            return new Pair(Optional.empty(), checking);
        }
        JWSSigner signing = method.signer(key.get());
        if (publicFile.isPresent() && !fit(signing, checking)) {
            throw new GeneralSecurityException("auth: public and private keys don't match");
        }
        return new Pair(Optional.of(signing), checking);
    }

    private Pair secret() throws IOException, GeneralSecurityException, JOSEException {
        byte[] bytes = privateFile.isEmpty() ? new byte[0] : Files.readAllBytes(privateFile.get());
        if (bytes.length == 0) {
            throw missing();
        }
        Key secret = new SecretKeySpec(bytes, Family.HMAC.name());
        return new Pair(Optional.of(method.signer(secret)), method.verifier(secret));
    }

    private static GeneralSecurityException missing() {
        return new GeneralSecurityException("auth: missing key data");
    }

    private boolean fit(JWSSigner signing, JWSVerifier checking) throws JOSEException {
        byte[] sample = "sample".getBytes(StandardCharsets.US_ASCII);
        return checking.verify(method.header(), sample, signing.sign(method.header(), sample));
    }

    private <K extends Key> K key(Path file, KeyParser<K> parser)
            throws IOException, GeneralSecurityException {
        byte[] content = Files.readAllBytes(file);
        try {
            return parser.parse(content, method.family().name());
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(file + ": " + e.getMessage(), e);
        }
    }
}
