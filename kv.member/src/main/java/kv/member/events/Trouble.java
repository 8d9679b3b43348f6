package kv.member.events;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;

/// A fault whose beginning and end are recorded as events. Each counts only after several
/// consecutive polls, so that a flapping state is one fault. Written on kvd-events; any thread may
/// read.
final class Trouble {

    private final Kind kind;
    private final long subject;
    private final Events events;
    private volatile OptionalLong sinceNs;
    private int looks;
    private long changeNs;

    /// The events for the beginning and the end of a fault, each with the number of consecutive
    /// polls that must confirm it.
    record Kind(EventKind begin, int beginLooks, EventKind end, int endLooks) {
    }

    Trouble(Kind kind, long subject, Events events) {
        this(kind, subject, events, OptionalLong.empty());
    }

    /// @param sinceNs when the fault began, if an earlier run has recorded its beginning but no end
    Trouble(Kind kind, long subject, Events events, OptionalLong sinceNs) {
        this.sinceNs = sinceNs;
        this.kind = kind;
        this.subject = subject;
        this.events = events;
    }

    /// Takes the result of one poll. The beginning of a fault gets the time of the previous poll,
    /// so that it is listed before its effects.
    void look(boolean bad, long beforeNs, long nowNs) {
        look(bad, beforeNs, nowNs, null);
    }

    /// Takes the result of one poll.
    ///
    /// @param detail the text for the event of the fault's beginning; null if it has none
    void look(boolean bad, long beforeNs, long nowNs, String detail) {
        looks = bad == sinceNs.isPresent() ? 0 : looks + 1;
        if (looks == 1) {
            changeNs = bad ? beforeNs : nowNs;
        }
        if (looks < (bad ? kind.beginLooks() : kind.endLooks())) {
            return;
        }
        if (bad) {
            events.add(changeNs, EventRecord.of(kind.begin(), subject).withDetail(detail));
        } else {
            events.add(changeNs, EventRecord.of(kind.end(), subject)
                    .withMs(TimeUnit.NANOSECONDS.toMillis(changeNs - sinceNs.getAsLong())));
        }
        sinceNs = bad ? OptionalLong.of(changeNs) : OptionalLong.empty();
        looks = 0;
    }

    /// When the fault began; empty while there is no fault.
    OptionalLong sinceNs() {
        return sinceNs;
    }
}
