package kv.member.service.auth.plugin;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Verdict;
import kv.member.loop.Clock;

/// The tokens that plugins have found valid, each until it expires. Any thread; [#user] takes a
/// lock only to start a check.
///
/// A token in use is checked again once a minute, without delaying a call, so that its issuer can
/// withdraw it. If that check has no verdict, the token stays valid. Beyond [#MAX_BYTES], the
/// tokens that were unused longest are dropped; their next call has them checked again. Those of
/// open streams are kept, because the streams would end.
final class ValidTokenCache {

    static final int MAX_BYTES = 8 << 20;
    static final long RECHECK_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int ENTRY_OVERHEAD_BYTES = 256;

    private final Clock clock;
    private final Supplier<Set<String>> streamTokens;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private long usedBytes;
    private long shrinkAtBytes = MAX_BYTES;

    private record Entry(PluginCredentialChecker plugin, Verdict.Valid verdict,
            AtomicLong checkedNs, AtomicLong usedNs) {
    }

    private record TokenAge(String token, long ageNs) {
    }

    /// @param streamTokens returns the tokens of the open streams
    ValidTokenCache(Clock clock, Supplier<Set<String>> streamTokens) {
        this.clock = clock;
        this.streamTokens = streamTokens;
    }

    /// Whether a token was checked recently enough for a new call to rely on the verdict. An idle
    /// token has missed its periodic checks, and may have been withdrawn long ago.
    boolean wasCheckedRecently(String token) {
        Entry entry = entries.get(token);
        return entry != null && clock.nowNs() - entry.checkedNs().get() < 2 * RECHECK_NS;
    }

    /// The user of a token; empty if it is not known to be valid.
    Optional<String> user(String token) {
        Entry entry = entries.get(token);
        if (entry == null || isExpired(entry.verdict())) {
            return Optional.empty();
        }
        long nowNs = clock.nowNs();
        entry.usedNs().lazySet(nowNs);
        long checkedNs = entry.checkedNs().get();
        if (nowNs - checkedNs >= RECHECK_NS && entry.checkedNs().compareAndSet(checkedNs, nowNs)) {
            check(entry.plugin(), token, 0);
        }
        return Optional.of(entry.verdict().user());
    }

    private boolean isExpired(Verdict.Valid verdict) {
        return !Instant.ofEpochMilli(clock.unixMs()).isBefore(verdict.expiry());
    }

    /// Has a token checked, and remembers or forgets it accordingly.
    ///
    /// @return the token's user; see [PluginCredentialChecker#check]
    CompletableFuture<Optional<String>> check(PluginCredentialChecker plugin, String token,
            int requestBytes) {
        var user = new CompletableFuture<Optional<String>>();
        plugin.check(new Credential.Token(token), requestBytes).whenComplete((verdict, failure) -> {
            if (failure != null) {
                user.completeExceptionally(failure);
                return;
            }
            Optional<Verdict.Valid> current = verdict.filter(valid -> !isExpired(valid));
            current.ifPresentOrElse(valid -> add(token, plugin, valid), () -> remove(token));
            user.complete(current.map(Verdict.Valid::user));
        });
        return user;
    }

    private synchronized void add(String token, PluginCredentialChecker plugin,
            Verdict.Valid verdict) {
        long nowNs = clock.nowNs();
        var entry = new Entry(plugin, verdict, new AtomicLong(nowNs), new AtomicLong(nowNs));
        if (entries.put(token, entry) == null) {
            usedBytes += ENTRY_OVERHEAD_BYTES + token.length();
        }
        if (usedBytes > shrinkAtBytes) {
            shrink(nowNs, token);
            shrinkAtBytes = Math.max(MAX_BYTES, usedBytes + MAX_BYTES / 4);
        }
    }

    private synchronized void remove(String token) {
        if (entries.remove(token) != null) {
            usedBytes -= ENTRY_OVERHEAD_BYTES + token.length();
        }
    }

    /// Evicts the least recently used tokens until a quarter of the cache is free, so that sorting
    /// is rare.
    ///
    /// @param added the new token, which is kept for the call that waits for it
    private void shrink(long nowNs, String added) {
        Set<String> kept = streamTokens.get();
        List<TokenAge> oldestFirst = entries.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(added) && !kept.contains(entry.getKey()))
                .map(entry -> new TokenAge(entry.getKey(), nowNs - entry.getValue().usedNs().get()))
                .sorted(Comparator.comparingLong(TokenAge::ageNs).reversed()).toList();
        for (TokenAge use : oldestFirst) {
            if (usedBytes <= MAX_BYTES / 4 * 3) {
                return;
            }
            remove(use.token());
        }
    }
}
