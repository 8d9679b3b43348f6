package kv.member.events;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kv.api.events.EventCause;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;
import kv.api.report.EventsReport;
import kv.api.report.LostMembersReport;
import kv.api.text.SecretRedactor;
import kv.member.call.local.LocalCall;
import kv.member.cluster.Membership;
import kv.member.config.Version;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.net.FileThreads;
import kv.store.file.FileAccess;

/// Records the events of one run of a member, on the thread `kvd-events`, and answers the calls
/// about them from memory. An exception in the recorder is logged and does not stop the member. Any
/// thread.
public final class EventRecorder {

    private static final Log LOG = Log.of(EventRecorder.class);
    private static final int MAX_TEXT_CHARS = 300;
    private static final long STOP_TIMEOUT_MS = 2_000;
    /// The largest step of the wall clock that counts as a correction of recent drift. Older events
    /// have the right times then, and are not shifted.
    private static final Duration MAX_DRIFT = Duration.ofSeconds(5);

    private final ObservedMember member;
    private final EventClock clock;
    private final EventLog log;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("kvd-events").factory());
    private volatile Optional<EventPoller> eventPoller = Optional.empty();
    private volatile OptionalLong stopNs = OptionalLong.empty();
    private Optional<ClusterChangePoller> changePoller = Optional.empty();
    private volatile Optional<QuotaEvents> quotaEvents = Optional.empty();
    private Optional<ClusterFaultPoller> faultPoller = Optional.empty();
    /// The membership at the previous poll, which still has the name of a member that was just
    /// removed.
    private Membership previousMembership = Membership.EMPTY;

    /// @param directory the data directory's subdirectory `member`, in which etcd and earlier
    ///     releases ignore unknown files
    public EventRecorder(ObservedMember member, FileAccess files, Path directory, Clock clock) {
        this.member = member;
        this.clock = new EventClock(clock);
        log = new EventLog(
                files, directory.resolve("events.log"), FileThreads.serial("kvd-events-file"));
    }

    /// Records the member's start, and begins to poll for events.
    ///
    /// @param startNs a time before other members could reach this one
    /// @param forced whether the member was forced to be a cluster of its own
    /// @param ready completes when the member has caught up
    public void start(long startNs, boolean forced, CompletableFuture<Void> ready) {
        thread.execute(loggingFailures(() -> recordStart(startNs, forced)));
        quotaEvents = Optional.of(new QuotaEvents(ready::isDone));
        quotaEvents.ifPresent(member.store().quotas()::addListener);
        ready.thenRunAsync(
                () -> changePoller = Optional.of(new ClusterChangePoller(member, this::add)),
                thread);
        thread.scheduleWithFixedDelay(loggingFailures(this::poll),
                EventPoller.POLL_INTERVAL_MS, EventPoller.POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /// Polls these warnings, also while the member stops, because a stop waits for the disk too.
    public void pollUntilStopped(List<HangWarning> warnings) {
        thread.scheduleWithFixedDelay(
                loggingFailures(() -> warnings.forEach(one -> one.poll(clock.nowNs()))),
                0, HangWarning.POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private static Runnable loggingFailures(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | OutOfMemoryError e) {
                LOG.failure("failed to record events", e);
            }
        };
    }

    private void recordStart(long startNs, boolean forced) {
        log.load();
        add(startNs, aboutSelf(EventKind.START).withDetail(Version.own())
                .withCause(howPreviousRunEnded()));
        if (forced) {
            add(startNs, aboutSelf(EventKind.FORCED));
        }
        eventPoller = Optional.of(new EventPoller(member, this::add, clock.nowNs()));
        faultPoller = Optional.of(new ClusterFaultPoller(member, this::add, this::openSinceNs));
    }

    private EventCause howPreviousRunEnded() {
        return log.all().isEmpty() ? EventCause.UNKNOWN
                : switch (EventKind.of(log.all().getLast().kind())) {
                    case STOP -> EventCause.STOP;
                    case FAILURE -> EventCause.FAILURE;
                    default -> EventCause.CRASH;
                };
    }

    private OptionalLong openSinceNs(DebouncedFault.Debounce kind, long subject) {
        return log.newest(Set.of(kind.beginEvent(), kind.endEvent()), subject)
                .filter(event -> EventKind.of(event.kind()) == kind.beginEvent())
                .flatMap(EventRecord::instant).stream().mapToLong(clock::monotonicNs).findAny();
    }

    private void poll() {
        if (stopNs.isEmpty()) {
            Membership members = member.cluster().membership();
            long nowNs = clock.nowNs();
            // One interval ago, and not the time of the last poll: the process may have been paused
            // since then.
            long beforeNs = nowNs - TimeUnit.MILLISECONDS.toNanos(EventPoller.POLL_INTERVAL_MS);
            followClock(beforeNs);
            changePoller.ifPresent(one -> one.poll(beforeNs));
            quotaEvents.ifPresent(one -> one.drainTo(this::add, beforeNs));
            eventPoller.ifPresent(one -> one.poll(nowNs));
            faultPoller.ifPresent(one -> one.poll(beforeNs, nowNs));
            previousMembership = members;
        }
    }

    /// Records a step of the wall clock, and shifts this run's events after a large step. The
    /// reader corrects all times by the clock's present error, so they must move with the clock.
    private void followClock(long atNs) {
        Duration step = clock.resyncAndMeasureStep();
        if (step.abs().compareTo(MAX_DRIFT) > 0) {
            log.shiftTimesOfThisRun(step);
        }
        if (!step.isZero()) {
            add(atNs, aboutSelf(EventKind.CLOCK_SET).withMs(step.toMillis()));
        }
    }

    private EventRecord aboutSelf(EventKind kind) {
        return EventRecord.of(kind, member.id());
    }

    private void add(long atNs, EventRecord event) {
        long subject = Long.parseUnsignedLong(event.subject(), 16);
        String name = member.cluster().membership().find(subject)
                .or(() -> previousMembership.find(subject))
                .map(row -> safeText(row.name())).orElse(null);
        log.add(event.withTimeAndName(clock.date(atNs), name)
                .withDetail(event.detail() == null ? null : safeText(event.detail())));
    }

    /// Hides secrets in a text, and limits its length.
    private static String safeText(String given) {
        String text = SecretRedactor.redactUrls(given);
        return text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS));
    }

    /// Records an event about this member that no poller can see. Does nothing after the stop.
    public void record(EventKind kind, String detail) {
        try {
            thread.execute(loggingFailures(() -> {
                if (stopNs.isEmpty()) { // the next start expects the stop as the last event
                    add(clock.nowNs(), aboutSelf(kind).withDetail(detail));
                }
            }));
        } catch (RejectedExecutionException stopped) {
            LOG.debug("an event came after the stop", "kind", kind.text());
        }
    }

    /// The calls `events` and `lost-members`.
    public List<LocalCall> calls() {
        return List.of(LocalCall.forRoot("events", (request, user) -> report()),
                LocalCall.forUsers("lost-members", (request, user) -> lostMembersReport()));
    }

    private EventsReport report() {
        return new EventsReport(clock.date(clock.nowNs()).toString(), log.all().reversed());
    }

    private LostMembersReport lostMembersReport() {
        return new LostMembersReport(
                eventPoller.map(one -> one.lostMsByMember(clock.nowNs())).orElse(Map.of()),
                member.links().connectionFaults().stream().map(fault -> new LostMembersReport.Fault(
                        Long.toHexString(fault.peer()), fault.outgoing(), safeText(fault.reason())))
                        .toList());
    }

    /// Called when the member begins to stop. Ends the polling, so that closing its links records
    /// no events.
    public void onStopping() {
        stopNs = OptionalLong.of(clock.nowNs());
    }

    /// Records the end of the run, and waits for the file for at most two seconds.
    ///
    /// @param failure empty after an orderly stop
    public void onStopped(Optional<Throwable> failure) {
        if (thread.isShutdown()) {
            return;
        }
        CompletableFuture.runAsync(loggingFailures(() -> {
            long atNs = stopNs.orElseThrow();
            eventPoller.ifPresent(one -> one.recordElections(stopNs));
            changePoller.ifPresent(one -> one.poll(atNs));
            quotaEvents.ifPresent(one -> one.drainTo(this::add, atNs));
            add(atNs, failure.map(cause -> aboutSelf(EventKind.FAILURE)
                            .withDetail(Objects.toString(cause.getMessage(), cause.toString())))
                    .orElse(aboutSelf(EventKind.STOP)));
            log.close();
        }), thread).completeOnTimeout(null, STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS).join();
        thread.shutdown();
    }
}
