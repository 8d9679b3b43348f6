package kv.member.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import kv.api.text.SecretRedactor;
import kv.member.loop.TokenBucket;

/// Limits the rate and the size of records, so that no client can fill the log, whichever code it
/// makes log. Each place in the code, and each logger of a library, has its own rate for each
/// level. Any thread.
final class RecordThrottle {

    /// The most characters of a message or a value.
    static final int MAX_TEXT_CHARS = 4_096;

    private static final int MAX_STACK_CHARS = 8 * MAX_TEXT_CHARS;
    /// A start logs the same message for each of its environment variables.
    private static final int BURST_RECORDS = 1_000;

    private final LongSupplier clockNs;
    private final Map<String, Source> byCaller = new ConcurrentHashMap<>();

    /// @param skipped the number of records left out since the last one that was written
    private record Source(TokenBucket rate, AtomicLong skipped) {
    }

    RecordThrottle(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /// Returns the record to write; empty if its source is over the rate. The next record of that
    /// source says how many were left out.
    Optional<RecordForm.Entry> admit(RecordForm.Entry entry) {
        long nowNs = clockNs.getAsLong();
        Source source = byCaller.computeIfAbsent(entry.level() + " " + entry.caller(),
                absent -> new Source(
                        TokenBucket.oneASecond(BURST_RECORDS, nowNs), new AtomicLong()));
        if (!source.rate().tryUse(nowNs)) {
            source.skipped().incrementAndGet();
            return Optional.empty();
        }
        List<Object> fields = new ArrayList<>();
        entry.fields().forEach(value -> fields.add(shortValue(value)));
        long skipped = source.skipped().getAndSet(0);
        if (skipped > 0) {
            fields.addAll(List.of("skipped-records", skipped));
        }
        return Optional.of(new RecordForm.Entry(entry.level(), entry.time(), entry.caller(),
                truncate(entry.message(), MAX_TEXT_CHARS), fields,
                entry.stack().map(stack -> truncate(stack, MAX_STACK_CHARS))));
    }

    private static Object shortValue(Object value) {
        String text = String.valueOf(value);
        // A password is hidden first, because it is not recognized in half of a URL.
        return text.length() <= MAX_TEXT_CHARS
                ? value : truncate(SecretRedactor.redactUrls(text), MAX_TEXT_CHARS);
    }

    private static String truncate(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    }
}
