package kv.plugin.auth.oidc;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.authentication.AuthenticatorProvider;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.Setting;
import kv.net.FileThreads;
import kv.net.Url;

/// The plugin `oidc`. Until it is configured, no other class of the plugin is loaded.
public final class OidcProvider implements AuthenticatorProvider {

    private static final Setting<String> ISSUER = Setting.of("issuer",
            "https URL of the issuer, exactly as in the claim iss", OidcProvider::issuer);
    private static final Setting<List<String>> AUDIENCES = Setting.of("audiences",
            "comma-separated; the claim aud must contain one", OidcProvider::list);
    private static final Setting<String> USERNAME_CLAIM =
            Setting.text("username-claim", "the claim that names the user").orElse("sub");
    private static final Setting<String> USERNAME_PREFIX = Setting.of("username-prefix",
            "put before that name; - for none", OidcProvider::prefix).orElse("oidc:");
    private static final Setting<Optional<Map<String, String>>> REQUIRED_CLAIMS =
            Setting.of("required-claims", "comma-separated CLAIM=TEXT that a token must have",
                    OidcProvider::pairs).optional();
    private static final Setting<List<String>> ALGORITHMS = Setting.of("algorithms",
            "comma-separated signature algorithms", OidcProvider::algorithms).orElse("RS256");
    private static final Setting<Duration> CLOCK_SKEW = Setting.duration("clock-skew",
            "how far the claim nbf may be in the future").orElse("1m");
    private static final Setting<Optional<URI>> DISCOVERY_URL = Setting.of("discovery-url",
            "whole URL of the discovery document, if it is not below the issuer",
            OidcProvider::parseHttpsUrl).optional();
    private static final Setting<Optional<URI>> KEYS_URL = Setting.of("keys-url",
            "URL of the issuer's keys, which are then fetched without discovery",
            OidcProvider::parseHttpsUrl).optional();
    private static final Setting<Optional<Path>> CA_FILE = Setting.<Path>of("ca-file",
            "CAs of the issuer's certificate, instead of the system's", Path::of)
            .optional();
    private static final Setting<Optional<Path>> TOKEN_FILE = Setting.<Path>of("token-file",
            "bearer token for the requests to the issuer", Path::of).optional();

    /// For [java.util.ServiceLoader].
    public OidcProvider() {
        // the settings arrive with the context
    }

    @Override
    public String name() {
        return "oidc";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(ISSUER, AUDIENCES, USERNAME_CLAIM, USERNAME_PREFIX, REQUIRED_CLAIMS,
                ALGORITHMS, CLOCK_SKEW, DISCOVERY_URL, KEYS_URL, CA_FILE, TOKEN_FILE);
    }

    @Override
    public Authenticator create(PluginContext context) {
        return create(context, FileThreads.serial("kvd-oidc"),
                CompletableFuture.delayedExecutor(
                        IssuerKeys.MIN_FETCH_INTERVAL.toSeconds(), TimeUnit.SECONDS),
                InstantSource.system());
    }

    /// @param fetches runs the fetches of keys, which read files
    /// @param afterPause starts the retry of a fetch that has failed
    static Authenticator create(
            PluginContext context, Executor fetches, Executor afterPause, InstantSource clock) {
        if (context.setting(KEYS_URL).isPresent() && context.setting(DISCOVERY_URL).isPresent()) {
            throw new IllegalArgumentException("set only one of keys-url and discovery-url");
        }
        String issuer = context.setting(ISSUER);
        URI discovery = context.setting(DISCOVERY_URL).orElseGet(() ->
                parseHttpsUrl(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration"));
        var client = new IssuerClient(issuer, discovery, context.setting(KEYS_URL),
                context.setting(CA_FILE), context.setting(TOKEN_FILE));
        client.checkFiles();
        var keys = new IssuerKeys(client::fetchKeys, fetches, afterPause, clock, context.log());
        keys.prefetch();
        var claims = new ClaimRules(context.setting(AUDIENCES), context.setting(USERNAME_CLAIM),
                context.setting(USERNAME_PREFIX), context.setting(REQUIRED_CLAIMS).orElse(Map.of()),
                context.setting(CLOCK_SKEW));
        return new OidcAuthenticator(
                issuer, context.setting(ALGORITHMS), keys, claims, context.executor(), clock);
    }

    /// Requires https, because keys that arrive without TLS would let anybody on the network path
    /// sign tokens.
    static URI parseHttpsUrl(String text) {
        Url url = Url.parse(text);
        if (!url.scheme().equals("https") || url.host().isEmpty() || url.user().isPresent()) {
            throw new IllegalArgumentException("it must be an https URL without a user");
        }
        return URI.create(text);
    }

    private static String issuer(String text) {
        URI url = parseHttpsUrl(text);
        if (url.getRawQuery() != null || url.getRawFragment() != null) {
            throw new IllegalArgumentException("it must have no query and no fragment");
        }
        return text;
    }

    /// An empty text may be an unset variable, so it does not turn the prefix off.
    private static String prefix(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("it must not be empty; - stands for no prefix");
        }
        return text.equals("-") ? "" : text;
    }

    private static List<String> list(String text) {
        List<String> items = Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (items.contains("")) {
            throw new IllegalArgumentException("it must be a list without empty items");
        }
        return items;
    }

    private static List<String> algorithms(String text) {
        List<String> names = list(text);
        if (!names.stream().allMatch(name -> name.matches("[REP]S(256|384|512)"))) {
            throw new IllegalArgumentException("each must be RS, PS or ES with 256, 384 or 512");
        }
        return names;
    }

    private static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new HashMap<>();
        for (String item : list(text)) {
            String[] pair = item.split("=", 2);
            if (pair.length < 2 || pairs.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("each must be CLAIM=TEXT, with another claim");
            }
        }
        return Map.copyOf(pairs);
    }
}
