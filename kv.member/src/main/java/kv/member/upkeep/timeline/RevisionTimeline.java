package kv.member.upkeep.timeline;

import java.util.ArrayList;
import java.util.List;

/// The times at which all revisions were made, as a bounded number of spans. New spans are a second
/// long; old ones are merged, but their length stays a small fraction of their age. Times are
/// milliseconds since 1970. Thread-safe.
final class RevisionTimeline {

    static final int MAX_SPANS = 4_096;
    private static final long RESOLUTION_MS = 1_000;
    /// The first round of merging creates only spans that are shorter than their age divided by
    /// this number.
    private static final long FIRST_AGE_DIVISOR = 4_096;

    private List<Span> spans = new ArrayList<>();
    private long notBeforeMs;

    /// The time range in which a run of revisions was made. The run begins after the previous span.
    ///
    /// @param lastRevision the last revision of the run
    /// @param earliestMs no revision of the run was made before this time; 0 if no such time is
    ///     known
    /// @param latestMs all revisions of the run were made by this time
    record Span(long lastRevision, long earliestMs, long latestMs) {

        private Span mergedWith(Span next) {
            return new Span(next.lastRevision, earliestMs, next.latestMs);
        }
    }

    /// A copy of a timeline's state, as it is saved and reported.
    ///
    /// @param spans the spans, the oldest first
    /// @param notBeforeMs no revision after the last span was made before this time; 0 if no such
    ///     time is known
    record Content(List<Span> spans, long notBeforeMs) {
    }

    synchronized Content content() {
        return new Content(List.copyOf(spans), notBeforeMs);
    }

    synchronized void restore(Content saved) {
        spans = new ArrayList<>(saved.spans());
        notBeforeMs = saved.notBeforeMs();
    }

    /// Records that a revision exists at the time `nowMs`.
    ///
    /// @return whether the revision is new to the timeline
    synchronized boolean addRevision(long revision, long nowMs) {
        if (!spans.isEmpty() && revision <= spans.getLast().lastRevision()) {
            return false;
        }
        forgetFuture(nowMs);
        Span next = new Span(revision, notBeforeMs, nowMs);
        if (!spans.isEmpty() && nowMs - spans.getLast().earliestMs() <= RESOLUTION_MS) {
            next = spans.removeLast().mergedWith(next);
        }
        spans.add(next);
        if (spans.size() > MAX_SPANS) {
            mergeOldSpans(nowMs);
        }
        return true;
    }

    /// The newest revision that is known to be made by a time; 0 if there is none.
    synchronized long newestRevisionAt(long timeMs) {
        return spans.stream().takeWhile(span -> span.latestMs() <= timeMs)
                .mapToLong(Span::lastRevision).max().orElse(0);
    }

    /// Records that the timeline has all revisions that the cluster had at this time, so later
    /// revisions were made after it.
    synchronized void markCompleteAt(long timeMs) {
        notBeforeMs = Math.max(notBeforeMs, timeMs);
    }

    /// Forgets the revisions after this one, which the cluster no longer has, as after the repair
    /// of a damaged log. Their numbers will be used again.
    synchronized void truncateAfter(long revision) {
        while (!spans.isEmpty() && spans.getLast().lastRevision() > revision) {
            notBeforeMs = spans.removeLast().earliestMs();
        }
    }

    /// Drops the spans that end in the future, which are wrong after the clock was set back. Their
    /// revisions become part of the next span.
    private void forgetFuture(long nowMs) {
        while (!spans.isEmpty() && spans.getLast().latestMs() > nowMs) {
            notBeforeMs = spans.removeLast().earliestMs();
        }
        if (notBeforeMs > nowMs) {
            notBeforeMs = spans.isEmpty() ? 0 : spans.getLast().earliestMs();
        }
    }

    private void mergeOldSpans(long nowMs) {
        for (double part = FIRST_AGE_DIVISOR; spans.size() > MAX_SPANS * 7 / 8; part /= 2) {
            List<Span> joined = new ArrayList<>();
            for (Span span : spans) {
                boolean joins = !joined.isEmpty() && nowMs - span.latestMs()
                        >= part * (span.latestMs() - joined.getLast().earliestMs());
                joined.add(joins ? joined.removeLast().mergedWith(span) : span);
            }
            spans = joined;
        }
    }
}
