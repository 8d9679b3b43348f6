package kv.member.service.auth.token;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import kv.api.text.GoDuration;
import kv.member.config.AuthConfig;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.member.loop.Clock;

/// Parses `--auth-token`: `simple`, empty, or `jwt` with the options `sign-method`, `pub-key`,
/// `priv-key` and `ttl`. Stateless.
public final class TokenOptions {

    private static final Log LOG = Log.of(TokenOptions.class);

    private static final String INVALID = "auth: invalid auth options";
    private static final List<String> KNOWN = List.of("sign-method", "pub-key", "priv-key", "ttl");
    private static final long DEFAULT_TTL_NS = TimeUnit.MINUTES.toNanos(5);

    private TokenOptions() {
    }

    /// @param random creates simple tokens; must be unpredictable
    /// @param restoredIndex index of the last log entry found at start
    /// @throws RefusedStart if an option or a key file is invalid
    public static Tokens open(
            AuthConfig config, Clock clock, RandomGenerator random, long restoredIndex) {
        String[] parts = config.token().split(",", -1);
        Map<String, String> options = options(parts, config.token());
        return switch (parts[0]) {
            case "" -> new NoTokens();
            case "simple" -> {
                LOG.warn("simple token is not cryptographically signed");
                yield new SimpleTokens(config.tokenTtlNs(), clock, random, restoredIndex);
            }
            case "jwt" -> signed(options, clock);
            default -> {
                LOG.warn("unknown token type", "type", parts[0], "error", INVALID);
                throw refused(INVALID);
            }
        };
    }

    private static Map<String, String> options(String[] parts, String text) {
        Map<String, String> options = new LinkedHashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", -1);
            if (pair.length != 2 || options.put(pair[0], pair[1]) != null) {
                LOG.error("invalid token option", "option", text);
                throw refused(INVALID);
            }
        }
        return options;
    }

    private static Tokens signed(Map<String, String> options, Clock clock) {
        List<String> unknown =
                options.keySet().stream().filter(name -> !KNOWN.contains(name)).toList();
        SigningMethod method = SigningMethod.named(options.getOrDefault("sign-method", ""))
                .orElseThrow(() -> problem("auth: invalid auth signature method"));
        String ttl = options.getOrDefault("ttl", "");
        long ttlNs = ttl.isEmpty() ? DEFAULT_TTL_NS : GoDuration.parseNs(ttl)
                .orElseThrow(() -> problem("time: invalid duration \"" + ttl + "\""));
        if (!unknown.isEmpty()) {
            LOG.warn("unknown JWT options", "keys", unknown);
        }
        try {
            return new SignedTokens(method, new TokenKeys(
                    method, file(options, "pub-key"), file(options, "priv-key")), ttlNs, clock);
        } catch (IOException e) {
            throw problem("cannot read the key file " + e.getMessage());
        } catch (GeneralSecurityException e) {
            throw refused(e.getMessage());
        }
    }

    private static Optional<Path> file(Map<String, String> options, String name) {
        return Optional.ofNullable(options.get(name)).filter(file -> !file.isEmpty()).map(Path::of);
    }

    private static RefusedStart problem(String reason) {
        LOG.error("problem loading JWT options", "error", reason);
        return refused(INVALID);
    }

    private static RefusedStart refused(String reason) {
        LOG.warn("failed to create token provider", "error", reason);
        return RefusedStart.because("discovery failed", reason)
                .advise("Check --auth-token: simple, or jwt,sign-method=METHOD,priv-key=FILE"
                        + "[,pub-key=FILE][,ttl=DURATION]. The duration takes no days: ttl=24h.");
    }
}
