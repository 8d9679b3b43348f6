package kv.plugin.auth.oidc;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import kv.api.text.TextFileReader;
import kv.transport.netty.EventLoops;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerClient;
import kv.transport.peer.client.PeerRequest;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.TlsFile;

/// Fetches the keys of an issuer by OpenID Connect Discovery, or from a given URL. Calls block.
///
/// Fetches are rare, so nothing is kept between them: no thread, no connection, and not the content
/// of the files, which Kubernetes replaces. Redirects are not followed.
///
/// @param discoveryUrl the URL of the discovery document
/// @param keys the URL of the keys; empty to use the URL in the discovery document
/// @param caFile the authorities to trust; empty for those of the system
/// @param tokenFile contains a bearer token for both requests
record IssuerClient(String issuer, URI discoveryUrl, Optional<URI> keys, Optional<Path> caFile,
        Optional<Path> tokenFile) {

    static final int MAX_DOCUMENT_BYTES = 1 << 20;

    /// kube-apiserver serves its keys only with the type of RFC 7517, and other issuers as JSON.
    private static final String ACCEPTED_TYPES = "application/json, application/jwk-set+json";
    private static final int TIMEOUT_MS = 10_000;
    /// Limits the issuer's keys, because a token without a key id is verified with each key.
    private static final int MAX_KEYS = 100;
    /// The minimum size of an RSA key (RFC 7518 §3.3).
    private static final int MIN_RSA_BITS = 2_048;

    /// @throws IllegalArgumentException if a file cannot be used
    void checkFiles() {
        try {
            if (caFile.isPresent()) {
                tls().stopReloading();
            }
            headers();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// Returns the issuer's keys for signatures.
    List<JWK> fetchKeys() throws IOException {
        TlsContext tls = tls();
        try (EventLoops loops = EventLoops.open(1)) {
            var client = new PeerClient(
                    new Dialer(loops, TIMEOUT_MS, () -> tls).throughSystemProxies());
            URI url = keys.isPresent() ? keys.get() : keysUrl(get(client, discoveryUrl));
            if (!(get(client, url).get("keys") instanceof List<?> listed)
                    || listed.size() > MAX_KEYS) {
                throw new IOException(url + " has no list of at most " + MAX_KEYS + " keys");
            }
            return listed.stream().flatMap(IssuerClient::parseIfUsable).toList();
        } finally {
            tls.stopReloading();
        }
    }

    private URI keysUrl(Map<String, Object> document) throws IOException {
        if (!issuer.equals(document.get("issuer"))) {
            throw new IOException(discoveryUrl + " is for the issuer " + document.get("issuer")
                    + ", not " + issuer + "; correct the setting issuer");
        }
        try {
            return OidcProvider.parseHttpsUrl(String.valueOf(document.get("jwks_uri")));
        } catch (IllegalArgumentException e) {
            throw new IOException(discoveryUrl + " has no https URL in jwks_uri", e);
        }
    }

    /// Parses a signing key. Skips an unusable one, so that the others still work (RFC 7517 §5).
    private static Stream<JWK> parseIfUsable(Object listed) {
        try {
            Map<String, Object> fields = JSONObjectUtils.getJSONObject(Map.of("", listed), "");
            JWK key = JWK.parse(fields);
            boolean signs = key.getKeyUse() == null || key.getKeyUse().equals(KeyUse.SIGNATURE);
            boolean strong = key instanceof ECKey
                    || key instanceof RSAKey && key.size() >= MIN_RSA_BITS;
            return signs && strong ? Stream.of(key) : Stream.empty();
        } catch (ParseException | RuntimeException _) {
            return Stream.empty();
        }
    }

    private Map<String, Object> get(PeerClient client, URI url) throws IOException {
        Map<String, String> headers = headers();
        headers.put("Host", Dialer.hostHeader(url));
        String path = (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        try {
            PeerAnswer answer = client.ask(
                    new PeerRequest("GET", url, path, headers, new byte[0], TIMEOUT_MS)).join();
            if (answer.status() != 200) {
                throw new IOException(url + " responds with status " + answer.status());
            }
            if (answer.body().length > MAX_DOCUMENT_BYTES) {
                throw new IOException(url + " has more than " + MAX_DOCUMENT_BYTES + " bytes");
            }
            return Optional.ofNullable(JSONObjectUtils.parse(answer.text())).orElse(Map.of());
        } catch (CompletionException e) {
            throw new IOException("cannot get " + url + ": " + e.getCause(), e);
        } catch (ParseException e) {
            throw new IOException(url + " is not a JSON object", e);
        }
    }

    private Map<String, String> headers() throws IOException {
        Map<String, String> headers = new HashMap<>(Map.of("Accept", ACCEPTED_TYPES));
        if (tokenFile.isPresent()) {
            headers.put("Authorization", "Bearer " + token(tokenFile.get()));
        }
        return headers;
    }

    private static String token(Path file) throws IOException {
        String token;
        try {
            token = TextFileReader.read(file).strip();
        } catch (IOException e) {
            throw new IOException("cannot read oidc.token-file " + file + ": " + e, e);
        }
        if (!token.matches("[!-~]+")) {
            throw new IOException("oidc.token-file " + file
                    + (TextFileReader.hasInvalidBytes(token)
                            ? ": " + TextFileReader.INVALID_UTF8_MESSAGE
                            : " must contain one token"));
        }
        return token;
    }

    private TlsContext tls() throws IOException {
        try {
            return TlsContext.forClient(new TlsSettings(Optional.empty(), Optional.empty(),
                    caFile.map(path -> new TlsFile("oidc.ca-file", path)), Optional.empty(),
                    Set.of(), Set.of(), false, TlsProtocols.STANDARD));
        } catch (BadTlsFile e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
