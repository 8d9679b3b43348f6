package kv.member.upkeep.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.report.RevisionTimesReport;
import kv.member.consensus.LeaderContact;
import kv.member.consensus.LeaderContact.LastHeard;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.service.Reads;
import kv.member.upkeep.timeline.RevisionTimeline.Content;
import kv.member.upkeep.timeline.RevisionTimeline.Span;
import kv.store.mvcc.ReadView;

/// Finds between which two times each revision was made. It samples the member whenever its thread
/// wakes for other work, so it costs requests and an idle member nothing.
///
/// A revision was made before it is seen here. It was made after the last time at which the member
/// had everything that the cluster had committed. That time stands still while the member is
/// stopped, cut off or behind, so entries that it replays or catches up on get a long span.
public final class RevisionSampler implements Loop {

    private static final long SAVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final SampledMember member;
    private final RevisionTimelineFile file;
    private final Clock clock;
    private final RevisionTimeline timeline = new RevisionTimeline();
    /// The period of contact in which a linearizable read has shown that the member is current.
    private long confirmedPeriod;
    /// The linearizable read that is to confirm that the member is current; null if none is
    /// running.
    private CompletableFuture<Void> confirmingRead;
    /// The contact with the leader that the sampler waits to confirm: its committed entries must be
    /// applied, or its linearizable read must end.
    private LastHeard awaitedContact = new LastHeard(0, 0, 0);
    private boolean unsaved;
    private long nextSaveNs;

    /// What the sampler reads from a member. Any thread.
    public interface SampledMember {

        /// The index of the last applied entry. A revision that is read afterwards includes that
        /// entry.
        long appliedIndex();

        /// The newest applied revision.
        long revision();

        /// The member's last contact with the cluster, with the commit index that it knew then.
        LastHeard lastHeard();

        /// Starts a linearizable read.
        CompletableFuture<Void> linearizableRead();
    }

    private record LiveSampledMember(Supplier<ReadView> view, LeaderContact leader, Reads reads)
            implements SampledMember {

        @Override
        public long appliedIndex() {
            return view.get().appliedIndex();
        }

        @Override
        public long revision() {
            return view.get().revision();
        }

        @Override
        public LastHeard lastHeard() {
            return leader.latest();
        }

        @Override
        public CompletableFuture<Void> linearizableRead() {
            return reads.catchUp();
        }
    }

    /// Creates the sampler of a running member.
    ///
    /// @param view returns the latest published state
    public static RevisionSampler of(Supplier<ReadView> view, LeaderContact leader, Reads reads,
            RevisionTimelineFile file, Clock clock) {
        return new RevisionSampler(new LiveSampledMember(view, leader, reads), file, clock);
    }

    /// Creates a sampler, and loads the revision times of the member's earlier runs.
    public RevisionSampler(SampledMember member, RevisionTimelineFile file, Clock clock) {
        this.member = member;
        this.file = file;
        this.clock = clock;
        file.read().ifPresent(timeline::restore);
        nextSaveNs = clock.nowNs();
    }

    @Override
    public int doWork(long nowNs) {
        // The revision is read last, so that it covers both the finished linearizable read and the
        // applied index.
        boolean answered = confirmingRead != null && confirmingRead.isDone();
        long applied = member.appliedIndex();
        if (answered && !confirmingRead.isCompletedExceptionally() && confirmedPeriod == 0) {
            timeline.truncateAfter(member.revision());
        }
        unsaved |= timeline.addRevision(member.revision(), clock.unixMs());
        if (answered) {
            onReadFinished();
        }
        if (confirmingRead == null) {
            followContact(applied);
        }
        if (unsaved && nowNs - nextSaveNs >= 0) {
            file.write(timeline.content());
            unsaved = false;
            nextSaveNs = nowNs + SAVE_INTERVAL_NS;
        }
        return 0;
    }

    private void onReadFinished() {
        if (!confirmingRead.isCompletedExceptionally()) {
            confirmedPeriod = awaitedContact.periodNumber();
            markCompleteAt(awaitedContact);
        }
        confirmingRead = null;
    }

    private void followContact(long applied) {
        LastHeard heard = member.lastHeard();
        if (heard.periodNumber() != confirmedPeriod) {
            if (!heard.equals(awaitedContact)) {
                awaitedContact = heard;
                confirmingRead = member.linearizableRead();
            }
        } else if (applied >= heard.commitIndex()) {
            markCompleteAt(heard);
            awaitedContact = heard;
        } else if (applied >= awaitedContact.commitIndex()) {
            // Under load, the newest commit is always ahead.
            markCompleteAt(awaitedContact);
            awaitedContact = heard;
        }
    }

    private void markCompleteAt(LastHeard heard) {
        if (heard.periodNumber() != 0) {
            long ageMs = TimeUnit.NANOSECONDS.toMillis(clock.nowNs() - heard.atNs());
            timeline.markCompleteAt(clock.unixMs() - ageMs);
        }
    }

    @Override
    public long nextDeadlineNs() {
        return unsaved ? nextSaveNs : Long.MAX_VALUE;
    }

    @Override
    public void onClose() {
        timeline.addRevision(member.revision(), clock.unixMs());
        file.write(timeline.content());
    }

    /// The newest revision that is known to have at least this age; 0 if there is none. Any thread.
    public long revisionBefore(Duration age) {
        return timeline.newestRevisionAt(clock.unixMs() - age.toMillis());
    }

    /// The response to `/kvd/revision-times`. Any thread.
    public RevisionTimesReport report() {
        Content content = timeline.content();
        long revision = member.revision();
        long nowMs = clock.unixMs();
        List<List<Long>> spans = new ArrayList<>();
        content.spans().forEach(span -> spans.add(numbers(span)));
        if (content.spans().isEmpty() || content.spans().getLast().lastRevision() < revision) {
            spans.add(numbers(new Span(revision, Math.min(content.notBeforeMs(), nowMs), nowMs)));
        }
        return new RevisionTimesReport(nowMs, Math.min(content.notBeforeMs(), nowMs), spans);
    }

    private static List<Long> numbers(Span span) {
        return List.of(span.lastRevision(), span.earliestMs(), span.latestMs());
    }
}
