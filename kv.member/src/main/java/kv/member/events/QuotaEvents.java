package kv.member.events;

import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;
import kv.api.report.QuotaDefinition;
import kv.api.report.QuotasReport;
import kv.api.text.SizeText;
import kv.store.quota.PrefixQuota;
import kv.store.quota.QuotaCounter;
import kv.store.quota.QuotaTable;

/// Turns the changes of prefix quotas into events. Unlike a poller, it also sees a quota that is
/// lifted only for a moment. kvd-apply queues the events, and kvd-events records them.
final class QuotaEvents implements QuotaCounter.Listener {
    private final BooleanSupplier caughtUp;
    private final Queue<EventRecord> queued = new ArrayBlockingQueue<>(QuotaDefinition.MAX_QUOTAS);

    /// @param caughtUp false while the member replays old changes after its start
    QuotaEvents(BooleanSupplier caughtUp) {
        this.caughtUp = caughtUp;
    }

    @Override
    public void onQuotas(QuotaTable before, QuotaTable now) {
        if (before == now || before == QuotaTable.UNREAD || !caughtUp.getAsBoolean()) {
            return;
        }
        for (PrefixQuota quota : before.quotas()) {
            if (now.find(quota.definition().prefix()) == null) {
                queue(EventKind.QUOTA_REMOVED, quota.definition().prefix(), before, now);
            }
        }
        for (PrefixQuota quota : now.quotas()) {
            if (!quota.equals(before.find(quota.definition().prefix()))) {
                queue(EventKind.QUOTA_SET, describe(quota.definition()), before, now);
            }
        }
        Set<QuotasReport.Invalid> known = new HashSet<>(before.invalid());
        for (QuotasReport.Invalid one : now.invalid()) {
            if (!known.contains(one)) {
                queue(EventKind.QUOTA_INVALID, one.prefix() + ": " + one.reason(), before, now);
            }
        }
    }

    private static String describe(QuotaDefinition definition) {
        var text = new StringJoiner(", ", definition.prefix() + ": ", "");
        if (definition.bytes() != null) {
            text.add(SizeText.binary(definition.bytes()));
        }
        if (definition.keys() != null) {
            text.add(definition.keys() + (definition.keys() == 1 ? " key" : " keys"));
        }
        if (definition.warnOnly()) {
            text.add("only as a warning");
        }
        return text.toString();
    }

    private void queue(EventKind kind, String detail, QuotaTable before, QuotaTable now) {
        EventRecord event = EventRecord.of(kind, 0).withDetail(detail)
                .withEntries(before.appliedIndex() + 1, now.appliedIndex());
        while (!queued.offer(event)) {
            queued.poll(); // the event log keeps only the newest events too
        }
    }

    /// Records the queued events.
    void drainTo(EventSink events, long atNs) {
        // Each event gets a time of its own, by which readers order and identify it.
        for (int left = queued.size(); left > 0; left--) {
            EventRecord event = queued.poll();
            if (event != null) {
                long earlierMs = Math.min(left, EventPoller.POLL_INTERVAL_MS);
                events.add(atNs - TimeUnit.MILLISECONDS.toNanos(earlierMs), event);
            }
        }
    }
}
