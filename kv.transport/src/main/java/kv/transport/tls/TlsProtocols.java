package kv.transport.tls;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/// Allowed TLS versions and cipher suites, by Java's names.
///
/// @param versions such as `TLSv1.3`
/// @param cipherSuites for TLS 1.2, in order of preference; empty for Java's default suites
public record TlsProtocols(List<String> versions, List<String> cipherSuites) {

    /// The default: TLS 1.2 and 1.3 with Java's default suites.
    public static final TlsProtocols STANDARD =
            new TlsProtocols(List.of("TLSv1.3", "TLSv1.2"), List.of());

    private static final System.Logger LOG = System.getLogger(TlsProtocols.class.getName());
    /// The cipher suites that Go knows but Java may no longer support: those with RC4, triple DES
    /// or SHA-1, and those with RSA key exchange, which has no forward secrecy.
    private static final Pattern WEAK = Pattern.compile("TLS_(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_"
            + "(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_(CBC_SHA(256)?|GCM_SHA(256|384)))");

    /// The signatures of a handshake: those of Go, which have SHA-256 or better, and after them
    /// equally strong ones for the own keys that only Java can use.
    private static final List<String> SIGNATURES = List.of(
            "ecdsa_secp256r1_sha256", "ecdsa_secp384r1_sha384", "ecdsa_secp521r1_sha512", "ed25519",
            "rsa_pss_rsae_sha256", "rsa_pss_rsae_sha384", "rsa_pss_rsae_sha512",
            "rsa_pkcs1_sha256", "rsa_pkcs1_sha384", "rsa_pkcs1_sha512",
            "ed448", "rsa_pss_pss_sha256", "rsa_pss_pss_sha384", "rsa_pss_pss_sha512");

    /// Starts Java's TLS, so it is called only if suites are named.
    private static Set<String> supported() {
        JavaTls.applyProcessSettings();
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new TrustAll()}, null);
            return Set.of(context.getSupportedSSLParameters().getCipherSuites());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    /// Converts the values of etcd's flags. Versions are `TLS1.2` and `TLS1.3`.
    ///
    /// @param least lowest version; empty for `TLS1.2`
    /// @param most highest version; empty for the newest
    /// @param suites by their IANA names, which Go uses too; empty for Java's default suites. Weak
    ///        suites that Java no longer supports are skipped with a warning.
    /// @throws IllegalArgumentException with etcd's text if a name is unknown or the values
    ///         contradict each other
    public static TlsProtocols of(String least, String most, List<String> suites) {
        boolean newest = version(least, "TLS1.2");
        boolean oldest = !version(most, "TLS1.3");
        if (newest && oldest) {
            throw new IllegalArgumentException(
                    "min version (TLS1.3) is greater than max version (TLS1.2)");
        }
        if (newest && !suites.isEmpty()) {
            throw new IllegalArgumentException(
                    "cipher suites cannot be configured when only TLS1.3 is enabled");
        }
        return new TlsProtocols(
                newest ? List.of("TLSv1.3") : oldest ? List.of("TLSv1.2") : STANDARD.versions(),
                suites.isEmpty() ? List.of() : offered(suites, supported()));
    }

    private static List<String> offered(List<String> names, Set<String> supported) {
        List<String> suites = names.stream().map(name -> suite(name, supported)).toList();
        List<String> offered = suites.stream().filter(supported::contains).toList();
        if (offered.isEmpty()) {
            throw new IllegalArgumentException(
                    "this Java no longer offers any of the TLS cipher suites " + names);
        }
        if (offered.size() < suites.size()) {
            LOG.log(System.Logger.Level.WARNING,
                    "skipping TLS cipher suites that Java no longer supports; in use: "
                            + offered);
        }
        return offered;
    }

    /// Parses a TLS version.
    ///
    /// @param standard the version to use if `name` is empty
    /// @return true for TLS 1.3, false for TLS 1.2
    private static boolean version(String name, String standard) {
        return switch (name.isEmpty() ? standard : name) {
            case "TLS1.2" -> false;
            case "TLS1.3" -> true;
            default -> throw new IllegalArgumentException("unexpected TLS version \"" + name
                    + "\" (must be one of: TLS1.2, TLS1.3)");
        };
    }

    /// Java's name of a cipher suite. Go's names of the two ChaCha20 suites lack the `_SHA256` at
    /// the end.
    private static String suite(String name, Set<String> supported) {
        String whole = name.endsWith("_CHACHA20_POLY1305") ? name + "_SHA256" : name;
        if (!supported.contains(whole) && !WEAK.matcher(whole).matches()) {
            throw new IllegalArgumentException(
                    "unexpected TLS cipher suite \"" + name + "\"");
        }
        return whole;
    }

    /// Applies the versions, cipher suites and signature algorithms to a connection with Java's
    /// TLS. The suites of TLS 1.3 are not configurable, as in etcd. Algorithms that the process has
    /// turned off stay off.
    ///
    /// @param engine already in the mode of a client or a server
    /// @return the engine
    public SSLEngine apply(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        String[] enabled = parameters.getSignatureSchemes();
        parameters.setSignatureSchemes(SIGNATURES.stream()
                .filter(name -> enabled == null || List.of(enabled).contains(name))
                .toArray(String[]::new));
        parameters.setProtocols(versions.toArray(String[]::new));
        if (!cipherSuites.isEmpty()) {
            Set<String> suites = Arrays.stream(parameters.getCipherSuites())
                    .filter(suite -> !suite.contains("_WITH_"))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            suites.addAll(cipherSuites);
            parameters.setCipherSuites(suites.toArray(String[]::new));
        }
        engine.setSSLParameters(parameters);
        return engine;
    }
}
