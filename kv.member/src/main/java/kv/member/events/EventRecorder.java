package kv.member.events;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kv.api.events.EventCause;
import kv.api.events.EventKind;
import kv.api.text.Secrets;
import kv.member.call.local.LocalCall;
import kv.member.cluster.Membership;
import kv.member.config.Version;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.net.FileThreads;
import kv.transport.peer.ConnectionFault;

/// Records the events of one run of a member, on the thread `kvd-events`, and answers the calls
/// about them from memory. A fault in it is logged and does not stop the member. Any thread.
public final class EventRecorder {

    private static final Log LOG = Log.of(EventRecorder.class);
    private static final int MAX_TEXT_CHARS = 300;
    private static final long STOP_MS = 2_000;
    /// A smaller step corrects a recent drift of the clock, and older events have the right times.
    private static final Duration MAX_DRIFT = Duration.ofSeconds(5);

    private final Observed member;
    private final EventClock clock;
    private final EventLog log;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("kvd-events").factory());
    private volatile Optional<Lookout> lookout = Optional.empty();
    private volatile OptionalLong stopNs = OptionalLong.empty();
    private Optional<ClusterChanges> changes = Optional.empty();
    private Optional<ClusterTroubles> troubles = Optional.empty();
    /// As of the look before, for the name of a member that was just removed.
    private Membership known = Membership.EMPTY;

    /// @param directory `member`, in which etcd and earlier releases ignore unknown files
    public EventRecorder(Observed member, Path directory, Clock clock) {
        this.member = member;
        this.clock = new EventClock(clock);
        log = new EventLog(directory.resolve("events.log"), FileThreads.serial("kvd-events-file"));
    }

    /// Records the start, and begins to look.
    ///
    /// @param startNs a time before other members could reach this one
    /// @param forced whether the member was forced to be a cluster of its own
    /// @param ready completes when the member has caught up
    public void start(long startNs, boolean forced, CompletableFuture<Void> ready) {
        thread.execute(logged(() -> started(startNs, forced)));
        ready.thenRunAsync(
                () -> changes = Optional.of(new ClusterChanges(member, this::add)), thread);
        thread.scheduleWithFixedDelay(
                logged(this::look), Lookout.EVERY_MS, Lookout.EVERY_MS, TimeUnit.MILLISECONDS);
    }

    private static Runnable logged(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | OutOfMemoryError e) {
                LOG.failure("failed to record events", e);
            }
        };
    }

    private void started(long startNs, boolean forced) {
        log.load();
        add(startNs, EventKind.START, member.id(), "detail", Version.own(),
                "cause", endOfRunBefore().text());
        if (forced) {
            add(startNs, EventKind.FORCED, member.id());
        }
        lookout = Optional.of(new Lookout(member, this::add, clock.nowNs()));
        troubles = Optional.of(new ClusterTroubles(member, this::add, this::openSinceNs));
    }

    private EventCause endOfRunBefore() {
        return log.all().isEmpty() ? EventCause.UNKNOWN
                : switch (EventLog.kind(log.all().getLast())) {
                    case STOP -> EventCause.STOP;
                    case FAILURE -> EventCause.FAILURE;
                    default -> EventCause.CRASH;
                };
    }

    private OptionalLong openSinceNs(Trouble.Kind kind, long subject) {
        return log.newest(Set.of(kind.begin(), kind.end()), subject)
                .filter(event -> EventLog.kind(event) == kind.begin()).flatMap(EventLog::time)
                .stream().mapToLong(clock::monotonicNs).findAny();
    }

    private void look() {
        if (stopNs.isEmpty()) {
            Membership members = member.cluster().membership();
            long nowNs = clock.nowNs();
            // Not the time of the last look, since which the process may have stood still.
            long beforeNs = nowNs - TimeUnit.MILLISECONDS.toNanos(Lookout.EVERY_MS);
            followClock(beforeNs);
            changes.ifPresent(one -> one.look(beforeNs));
            lookout.ifPresent(one -> one.look(nowNs));
            troubles.ifPresent(one -> one.look(beforeNs, nowNs));
            known = members;
        }
    }

    /// The reader corrects all times by how far the clock is off today, so they must move with it.
    private void followClock(long atNs) {
        Duration step = clock.takeStep();
        if (step.abs().compareTo(MAX_DRIFT) > 0) {
            log.moveEventsOfThisRun(step);
        }
        if (!step.isZero()) {
            add(atNs, EventKind.CLOCK_SET, member.id(), "ms", step.toMillis());
        }
    }

    private void add(long atNs, EventKind kind, long subject, Object... fields) {
        var event = new JsonObject();
        event.addProperty("time", clock.date(atNs).toString());
        event.addProperty("kind", kind.text());
        event.addProperty("subject", Long.toHexString(subject));
        member.cluster().membership().find(subject).or(() -> known.find(subject))
                .ifPresent(row -> event.add("name", value(row.name())));
        for (int at = 0; at < fields.length; at += 2) {
            event.add(fields[at].toString(), value(fields[at + 1]));
        }
        log.add(event);
    }

    private static JsonPrimitive value(Object field) {
        String text = Secrets.inText(field.toString());
        return field instanceof Number number ? new JsonPrimitive(number)
                : new JsonPrimitive(text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS)));
    }

    /// The calls `events` and `lost-members`.
    public List<LocalCall> calls() {
        return List.of(LocalCall.forRoot("events", (_, _) -> report()),
                LocalCall.forUsers("lost-members", (_, _) -> lost()));
    }

    private JsonObject report() {
        var events = new JsonArray();
        log.all().reversed().forEach(events::add);
        var report = new JsonObject();
        report.addProperty("now", clock.date(clock.nowNs()).toString());
        report.add("events", events);
        return report;
    }

    private JsonObject lost() {
        var report = new JsonObject();
        report.add("lost_ms", lookout.map(one -> one.lost(clock.nowNs())).orElse(new JsonObject()));
        var faults = new JsonArray();
        for (ConnectionFault fault : member.links().connectionFaults()) {
            var json = new JsonObject();
            json.addProperty("peer", Long.toHexString(fault.peer()));
            json.addProperty("outgoing", fault.outgoing());
            json.add("reason", value(fault.reason()));
            faults.add(json);
        }
        report.add("connection_faults", faults);
        return report;
    }

    /// Called when the member begins to stop. The links that it then closes are no events.
    public void stopping() {
        stopNs = OptionalLong.of(clock.nowNs());
    }

    /// Records the end of the run, and waits for the file for at most two seconds.
    ///
    /// @param failure empty after an orderly stop
    public void stopped(Optional<Throwable> failure) {
        if (thread.isShutdown()) {
            return;
        }
        CompletableFuture.runAsync(logged(() -> {
            long atNs = stopNs.orElseThrow();
            lookout.ifPresent(one -> one.elections(stopNs));
            changes.ifPresent(one -> one.look(atNs));
            failure.ifPresentOrElse(cause -> add(atNs, EventKind.FAILURE, member.id(), "detail",
                            Objects.requireNonNullElse(cause.getMessage(), cause)),
                    () -> add(atNs, EventKind.STOP, member.id()));
            log.close();
        }), thread).completeOnTimeout(null, STOP_MS, TimeUnit.MILLISECONDS).join();
        thread.shutdown();
    }
}
