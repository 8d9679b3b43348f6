package kv.member.events;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;

/// A fault whose beginning and end are recorded as events. Each counts only after several
/// consecutive polls, so that a flapping state is one fault. Written on kvd-events; any thread may
/// read.
final class DebouncedFault {

    private final Debounce debounce;
    private final long subjectId;
    private final EventSink events;
    private volatile OptionalLong sinceNs;
    private int pollCount;
    private long changeNs;

    /// The events for the beginning and the end of a fault, each with the number of consecutive
    /// polls that must confirm it.
    record Debounce(EventKind beginEvent, int beginPollCount, EventKind endEvent,
            int endPollCount) {
    }

    DebouncedFault(Debounce debounce, long subjectId, EventSink events) {
        this(debounce, subjectId, events, OptionalLong.empty());
    }

    /// @param sinceNs when the fault began, if an earlier run has recorded its beginning but no end
    DebouncedFault(Debounce debounce, long subjectId, EventSink events, OptionalLong sinceNs) {
        this.sinceNs = sinceNs;
        this.debounce = debounce;
        this.subjectId = subjectId;
        this.events = events;
    }

    /// Takes the result of one poll. The beginning of a fault gets the time of the previous poll,
    /// so that it is listed before its effects.
    void onPoll(boolean bad, long beforeNs, long nowNs) {
        onPoll(bad, beforeNs, nowNs, null);
    }

    /// Takes the result of one poll.
    ///
    /// @param detail the text for the event of the fault's beginning; null if it has none
    void onPoll(boolean bad, long beforeNs, long nowNs, String detail) {
        pollCount = bad == sinceNs.isPresent() ? 0 : pollCount + 1;
        if (pollCount == 1) {
            changeNs = bad ? beforeNs : nowNs;
        }
        if (pollCount < (bad ? debounce.beginPollCount() : debounce.endPollCount())) {
            return;
        }
        if (bad) {
            events.add(changeNs,
                    EventRecord.of(debounce.beginEvent(), subjectId).withDetail(detail));
        } else {
            events.add(changeNs, EventRecord.of(debounce.endEvent(), subjectId)
                    .withMs(TimeUnit.NANOSECONDS.toMillis(changeNs - sinceNs.getAsLong())));
        }
        sinceNs = bad ? OptionalLong.of(changeNs) : OptionalLong.empty();
        pollCount = 0;
    }

    /// When the fault began; empty while there is no fault.
    OptionalLong sinceNs() {
        return sinceNs;
    }
}
