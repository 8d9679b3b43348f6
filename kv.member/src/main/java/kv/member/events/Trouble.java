package kv.member.events;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;

/// A bad state whose beginning and end are events. Each counts only after some looks in a row, so
/// that a state which comes and goes is one trouble. Written on kvd-events; any thread may read.
final class Trouble {

    private final Kind kind;
    private final long subject;
    private final Events events;
    private volatile OptionalLong sinceNs;
    private int looks;
    private long changeNs;

    /// The kinds of the two events, each with the number of looks that it needs.
    record Kind(EventKind begin, int beginLooks, EventKind end, int endLooks) {
    }

    Trouble(Kind kind, long subject, Events events) {
        this(kind, subject, events, OptionalLong.empty());
    }

    /// @param sinceNs when it began, if an earlier run has recorded that and no end
    Trouble(Kind kind, long subject, Events events, OptionalLong sinceNs) {
        this.sinceNs = sinceNs;
        this.kind = kind;
        this.subject = subject;
        this.events = events;
    }

    /// A beginning gets the time of the look before, so that it is listed before its effects.
    void look(boolean bad, long beforeNs, long nowNs) {
        look(bad, beforeNs, nowNs, null);
    }

    /// @param detail for the event of the beginning; null if it has none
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

    /// Empty while all is well.
    OptionalLong sinceNs() {
        return sinceNs;
    }
}
