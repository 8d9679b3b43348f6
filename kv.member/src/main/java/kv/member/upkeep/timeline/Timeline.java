package kv.member.upkeep.timeline;

import java.util.ArrayList;
import java.util.List;

/// The times of all revisions, as a bounded number of spans. New spans are a second long; old ones
/// are joined, so that their length stays a small part of their age. Times are milliseconds since
/// 1970. Thread-safe.
final class Timeline {

    static final int MAX_SPANS = 4_096;
    private static final long RESOLUTION_MS = 1_000;
    /// Joining begins with spans that are shorter than their age divided by this.
    private static final long FINEST = 4_096;

    private List<Span> spans = new ArrayList<>();
    private long notBeforeMs;

    /// The revisions after those of the previous span.
    ///
    /// @param revision the last of them
    /// @param earliestMs none was made before this time; 0 if no such time is known
    /// @param latestMs all were made by this time
    record Span(long revision, long earliestMs, long latestMs) {

        private Span through(Span next) {
            return new Span(next.revision, earliestMs, next.latestMs);
        }
    }

    /// The content of a timeline.
    ///
    /// @param spans the oldest first
    /// @param notBeforeMs no revision after them was made before this time; 0 if none is known
    record Content(List<Span> spans, long notBeforeMs) {
    }

    synchronized Content content() {
        return new Content(List.copyOf(spans), notBeforeMs);
    }

    synchronized void restore(Content saved) {
        spans = new ArrayList<>(saved.spans());
        notBeforeMs = saved.notBeforeMs();
    }

    /// Notes that a revision exists.
    ///
    /// @return whether it is new
    synchronized boolean seen(long revision, long nowMs) {
        if (!spans.isEmpty() && revision <= spans.getLast().revision()) {
            return false;
        }
        forgetFuture(nowMs);
        Span next = new Span(revision, notBeforeMs, nowMs);
        if (!spans.isEmpty() && nowMs - spans.getLast().earliestMs() <= RESOLUTION_MS) {
            next = spans.removeLast().through(next);
        }
        spans.add(next);
        if (spans.size() > MAX_SPANS) {
            thin(nowMs);
        }
        return true;
    }

    /// The newest revision that is known to be made by a time; 0 if there is none.
    synchronized long madeBy(long timeMs) {
        return spans.stream().takeWhile(span -> span.latestMs() <= timeMs)
                .mapToLong(Span::revision).max().orElse(0);
    }

    /// Notes that all revisions that the cluster had at a time were seen.
    synchronized void completeAt(long timeMs) {
        notBeforeMs = Math.max(notBeforeMs, timeMs);
    }

    /// Forgets revisions that the cluster does not have, as after the repair of a damaged log.
    /// Their numbers will be used again.
    synchronized void endAt(long revision) {
        while (!spans.isEmpty() && spans.getLast().revision() > revision) {
            notBeforeMs = spans.removeLast().earliestMs();
        }
    }

    /// After the clock was set back, the times ahead of it are wrong. Their revisions become part
    /// of the next span.
    private void forgetFuture(long nowMs) {
        while (!spans.isEmpty() && spans.getLast().latestMs() > nowMs) {
            notBeforeMs = spans.removeLast().earliestMs();
        }
        if (notBeforeMs > nowMs) {
            notBeforeMs = spans.isEmpty() ? 0 : spans.getLast().earliestMs();
        }
    }

    private void thin(long nowMs) {
        for (double part = FINEST; spans.size() > MAX_SPANS * 7 / 8; part /= 2) {
            List<Span> joined = new ArrayList<>();
            for (Span span : spans) {
                boolean joins = !joined.isEmpty() && nowMs - span.latestMs()
                        >= part * (span.latestMs() - joined.getLast().earliestMs());
                joined.add(joins ? joined.removeLast().through(span) : span);
            }
            spans = joined;
        }
    }
}
