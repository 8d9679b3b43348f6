package kv.member.events;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kv.api.events.EventCause;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;
import kv.member.cluster.Membership;
import kv.member.consensus.ElectionHistory;
import kv.store.schema.MemberRow;
import kv.transport.peer.ConnectionFault;
import kv.transport.peer.PeerLinks;

/// Polls for the events that this member observes directly: elections, and the faults of its links
/// and its disk. Confined to kvd-events, except [#lostMsByMember].
final class EventPoller {

    static final long POLL_INTERVAL_MS = 250;
    private static final long MIN_REPORTED_PAUSE_MS = 2_000;
    private static final DebouncedFault.Debounce CONTACT_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.CONTACT_LOST, 4, EventKind.CONTACT_BACK, 20);
    private static final DebouncedFault.Debounce LEADER_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.NO_LEADER, 12, EventKind.HAS_LEADER, 1);
    /// Members do not start at the same moment, so a short wait for the first leader is usual.
    private static final DebouncedFault.Debounce FIRST_LEADER_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.NO_LEADER, 120, EventKind.HAS_LEADER, 1);
    private static final DebouncedFault.Debounce FIRST_CONTACT_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.NEVER_REACHED, 120, EventKind.CONTACT_BACK, 1);
    private static final DebouncedFault.Debounce CONNECT_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.CANNOT_CONNECT, 1, EventKind.CONNECTS, 20);
    private static final DebouncedFault.Debounce DISK_DEBOUNCE =
            new DebouncedFault.Debounce(EventKind.DISK_STALLED, 4, EventKind.DISK_WORKS, 12);

    private final ObservedMember member;
    private final EventSink events;
    private final Map<DebouncedFault.Debounce, DebouncedFault> localFaults =
            new IdentityHashMap<>();
    /// The lost-contact fault of each member, by id. Has only members that have published their
    /// client URLs, and were reached since the start.
    private final Map<Long, DebouncedFault> contactFaults = new ConcurrentHashMap<>();
    private final Map<Long, DebouncedFault> firstContactFaults = new HashMap<>();
    private final Map<Long, DebouncedFault> connectFaults = new HashMap<>();
    private long previousPollNs;
    private long lastElectionTerm;
    private long previousWalBatch;
    private long snapshotIndex;

    EventPoller(ObservedMember member, EventSink events, long nowNs) {
        this.member = member;
        this.events = events;
        previousPollNs = nowNs;
    }

    void poll(long nowNs) {
        long pauseMs = TimeUnit.NANOSECONDS.toMillis(nowNs - previousPollNs) - POLL_INTERVAL_MS;
        if (pauseMs >= MIN_REPORTED_PAUSE_MS) {
            events.add(previousPollNs,
                    EventRecord.of(EventKind.PAUSED, member.id()).withMs(pauseMs));
            previousPollNs = nowNs;
        }
        recordElections(OptionalLong.empty());
        pollContacts(nowNs);
        long current = member.wal().currentBatch();
        poll(DISK_DEBOUNCE, current != 0 && current == previousWalBatch, nowNs);
        previousWalBatch = current;
        poll(FIRST_LEADER_DEBOUNCE, lastElectionTerm == 0, nowNs);
        poll(LEADER_DEBOUNCE,
                lastElectionTerm > 0 && !member.consensus().view().hasLeader(), nowNs);
        member.snapshots().installed().filter(one -> one.snapshot().index() > snapshotIndex)
                .ifPresent(one -> {
                    snapshotIndex = one.snapshot().index();
                    events.add(nowNs, EventRecord.of(EventKind.SNAPSHOT, one.from()));
                });
        previousPollNs = nowNs;
    }

    private void poll(DebouncedFault.Debounce kind, boolean bad, long nowNs) {
        localFaults.computeIfAbsent(kind, absent -> new DebouncedFault(kind, member.id(), events))
                .onPoll(bad, previousPollNs, nowNs);
    }

    /// Records an event for each election since the previous call.
    ///
    /// @param stopNs when the member has begun to stop; empty while it runs
    void recordElections(OptionalLong stopNs) {
        for (ElectionHistory.Election one : member.elections().latest()) {
            if (one.term() > lastElectionTerm) {
                lastElectionTerm = one.term();
                boolean stops = stopNs.isPresent() && one.atNs() - stopNs.getAsLong() > 0
                        && one.previousLeader() == member.id()
                        && one.cause() == EventCause.TRANSFER;
                events.add(one.atNs(), EventRecord.of(EventKind.ELECTION, one.leader())
                        .withElection(lastElectionTerm, one.previousLeader())
                        .withCause(stops ? EventCause.STOP : one.cause())
                        .withMs(TimeUnit.NANOSECONDS.toMillis(one.leaderlessNs())));
            }
        }
    }

    private void pollContacts(long nowNs) {
        Membership members = member.cluster().membership();
        for (MemberRow row : members.members()) {
            if (row.id() == member.id() || row.clientUrls().isEmpty()) {
                continue;
            }
            if (reaches(row.id())) {
                contactFaults.computeIfAbsent(row.id(),
                        id -> new DebouncedFault(CONTACT_DEBOUNCE, id, events));
            }
            firstContactFaults.computeIfAbsent(row.id(),
                    id -> new DebouncedFault(FIRST_CONTACT_DEBOUNCE, id, events))
                    .onPoll(!contactFaults.containsKey(row.id()), previousPollNs, nowNs);
        }
        firstContactFaults.keySet().removeIf(id -> members.find(id).isEmpty());
        contactFaults.keySet().removeIf(id -> members.find(id).isEmpty());
        contactFaults.forEach((id, contact) -> contact.onPoll(!reaches(id), previousPollNs, nowNs));
        connectFaults.keySet().retainAll(contactFaults.keySet());
        contactFaults.keySet().stream().filter(this::reaches)
                .forEach(id -> pollConnectFaults(id, nowNs));
    }

    private void pollConnectFaults(long id, long nowNs) {
        Optional<String> reason = member.links().connectionFaults().stream()
                .filter(fault -> fault.peer() == id && fault.outgoing())
                .map(ConnectionFault::reason).findAny();
        connectFaults
                .computeIfAbsent(id, absent -> new DebouncedFault(CONNECT_DEBOUNCE, id, events))
                .onPoll(reason.isPresent(), previousPollNs, nowNs, reason.orElse(""));
    }

    private boolean reaches(long id) {
        return member.links().activeSinceNs(id) != PeerLinks.NEVER;
    }

    /// For how many milliseconds each lost member has been lost, by its id. Any thread.
    Map<String, Long> lostMsByMember(long nowNs) {
        Map<String, Long> lost = new HashMap<>();
        contactFaults.forEach((id, contact) -> contact.sinceNs().ifPresent(sinceNs -> lost.put(
                Long.toHexString(id), TimeUnit.NANOSECONDS.toMillis(nowNs - sinceNs))));
        return lost;
    }
}
