package kv.client.quota;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.report.QuotaDefinition;
import kv.api.report.QuotasReport;
import kv.api.report.QuotasReport.Usage;
import kv.api.service.MaintenanceService;
import kv.api.text.SizeText;
import kv.client.call.Caller;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.local.MemberCalls;

/// Compares a quota that has just been set with the cluster. Immutable.
///
/// @param usage a sentence on what the prefix holds now
/// @param warnings sentences on likely mistakes
public record QuotaReview(String usage, List<String> warnings) {

    private static final Duration MAX_COUNT_WAIT = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /// Asks the cluster, and leaves out what the user may not read or no member tells. So no error
    /// follows a change that has succeeded. The caller blocks.
    public static QuotaReview read(MemberCalls calls, QuotaDefinition quota) {
        Caller caller = calls.briefCaller();
        StatusResponse status = unlessRefused(() -> Optional.of(caller.ask(MaintenanceService.class,
                MaintenanceService::status, StatusRequest.getDefaultInstance())))
                .orElse(StatusResponse.getDefaultInstance());
        long memberId = status.getHeader().getMemberId();
        Optional<Usage> usage = unlessRefused(() -> awaitUsage(quota.prefix(), () -> calls.askSome(
                id -> id == memberId, "quotas", QuotasReport.class, (member, report) -> report)
                .values()));
        return of(KeySpace.of(caller), quota, usage, status.getDbSizeQuota());
    }

    /// A member counts a new prefix only after the definition is written.
    static Optional<Usage> awaitUsage(String prefix, Supplier<List<QuotasReport>> ask) {
        long deadlineNs = System.nanoTime() + MAX_COUNT_WAIT.toNanos();
        while (true) {
            List<QuotasReport> reports = ask.get();
            Optional<Usage> usage = reports.stream().flatMap(report -> report.quotas().stream())
                    .filter(one -> one.prefix().equals(prefix) && one.usedBytes() != null)
                    .findFirst();
            if (usage.isPresent() || reports.isEmpty() || deadlineNs - System.nanoTime() <= 0) {
                return usage;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    static QuotaReview of(
            KeySpace keys, QuotaDefinition quota, Optional<Usage> usage, long storeBytes) {
        Optional<Long> usedBytes = usage.map(Usage::usedBytes);
        Optional<Long> usedKeys = usage.map(Usage::usedKeys).or(() -> count(keys, quota.prefix()));
        List<String> warnings = new ArrayList<>();
        prefixHint(keys, quota.prefix(), usedKeys).ifPresent(warnings::add);
        if (exceeds(usedBytes, quota.bytes()) || exceeds(usedKeys, quota.keys())) {
            warnings.add("The prefix is already above this quota."
                    + " Delete keys there, or raise the quota.");
        }
        unlessRefused(() -> StoreRoom.shortage(quotaSumBytes(keys, quota), storeBytes))
                .ifPresent(sentence -> warnings.add(sentence + " " + StoreRoom.REMEDY));
        String bytesText = usedBytes.map(bytes -> SizeText.binary(bytes) + " and ").orElse("");
        String usageText = usedKeys.map(count -> bytesText + keysText(count)).orElse("unknown");
        return new QuotaReview("Present usage: " + usageText + ".", List.copyOf(warnings));
    }

    private static Optional<String> prefixHint(
            KeySpace keys, String prefix, Optional<Long> usedKeys) {
        if (usedKeys.equals(Optional.of(0L))) {
            String bare = prefix.strip().replaceAll("^/+|[/*]+$", "");
            for (String similar : List.of("/" + bare + "/", bare + "/")) {
                if (count(keys, similar).orElse(0L) > 0) {
                    return Optional.of("No key begins with \"" + prefix + "\". Did you mean \""
                            + similar + "\"? If so, remove this quota first.");
                }
            }
        }
        if (prefix.contains("*")) {
            return Optional.of("A prefix has no wildcards, so * matches only itself.");
        }
        if (prefix.matches(".*/.*\\p{Alnum}")) {
            return Optional.of("The prefix does not end with /, so the quota also covers keys"
                    + " such as \"" + prefix + "2/key\".");
        }
        return Optional.empty();
    }

    /// Counts the new quota even if that only warns, because it is a trial of an enforced quota.
    private static double quotaSumBytes(KeySpace keys, QuotaDefinition newQuota) {
        return QuotaDefinitions.read(keys).stream().map(QuotaDefinitions.Stored::definition)
                .filter(quota -> quota != null && quota.bytes() != null)
                .filter(quota -> !quota.warnOnly() || quota.equals(newQuota))
                .mapToDouble(QuotaDefinition::bytes).sum();
    }

    private static Optional<Long> count(KeySpace keys, String prefix) {
        var request = KeyRange.prefix(ByteString.copyFromUtf8(prefix)).request().setCountOnly(true);
        return unlessRefused(() -> Optional.of(keys.range(request.build()).getCount()));
    }

    private static boolean exceeds(Optional<Long> used, Long limit) {
        return limit != null && used.orElse(0L) > limit;
    }

    private static String keysText(long count) {
        return count + (count == 1 ? " key" : " keys");
    }

    private static <T> Optional<T> unlessRefused(Supplier<Optional<T>> question) {
        try {
            return question.get();
        } catch (KvException unknown) {
            return Optional.empty();
        }
    }
}
