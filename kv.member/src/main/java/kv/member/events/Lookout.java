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
/// and its disk. Confined to kvd-events, except [#lost].
final class Lookout {

    static final long EVERY_MS = 250;
    private static final long PAUSE_MS = 2_000;
    private static final Trouble.Kind CONTACT =
            new Trouble.Kind(EventKind.CONTACT_LOST, 4, EventKind.CONTACT_BACK, 20);
    private static final Trouble.Kind LEADER =
            new Trouble.Kind(EventKind.NO_LEADER, 12, EventKind.HAS_LEADER, 1);
    /// Members do not start at the same moment, so a short wait for the first leader is usual.
    private static final Trouble.Kind START =
            new Trouble.Kind(EventKind.NO_LEADER, 120, EventKind.HAS_LEADER, 1);
    private static final Trouble.Kind FIRST_CONTACT =
            new Trouble.Kind(EventKind.NEVER_REACHED, 120, EventKind.CONTACT_BACK, 1);
    private static final Trouble.Kind CONNECTING =
            new Trouble.Kind(EventKind.CANNOT_CONNECT, 1, EventKind.CONNECTS, 20);
    private static final Trouble.Kind DISK =
            new Trouble.Kind(EventKind.DISK_STALLED, 4, EventKind.DISK_WORKS, 12);

    private final Observed member;
    private final Events events;
    private final Map<Trouble.Kind, Trouble> own = new IdentityHashMap<>();
    /// The lost-contact fault of each member, by id. Has only members that have published their
    /// client URLs, and were reached since the start.
    private final Map<Long, Trouble> contacts = new ConcurrentHashMap<>();
    private final Map<Long, Trouble> firstContacts = new HashMap<>();
    private final Map<Long, Trouble> connecting = new HashMap<>();
    private long beforeNs;
    private long term;
    private long batch;
    private long snapshotIndex;

    Lookout(Observed member, Events events, long nowNs) {
        this.member = member;
        this.events = events;
        beforeNs = nowNs;
    }

    void look(long nowNs) {
        long pauseMs = TimeUnit.NANOSECONDS.toMillis(nowNs - beforeNs) - EVERY_MS;
        if (pauseMs >= PAUSE_MS) {
            events.add(beforeNs, EventRecord.of(EventKind.PAUSED, member.id()).withMs(pauseMs));
            beforeNs = nowNs;
        }
        elections(OptionalLong.empty());
        contacts(nowNs);
        long current = member.wal().currentBatch();
        look(DISK, current != 0 && current == batch, nowNs);
        batch = current;
        look(START, term == 0, nowNs);
        look(LEADER, term > 0 && !member.consensus().view().hasLeader(), nowNs);
        member.snapshots().installed().filter(one -> one.snapshot().index() > snapshotIndex)
                .ifPresent(one -> {
                    snapshotIndex = one.snapshot().index();
                    events.add(nowNs, EventRecord.of(EventKind.SNAPSHOT, one.from()));
                });
        beforeNs = nowNs;
    }

    private void look(Trouble.Kind kind, boolean bad, long nowNs) {
        own.computeIfAbsent(kind, _ -> new Trouble(kind, member.id(), events))
                .look(bad, beforeNs, nowNs);
    }

    /// Records an event for each election since the previous call.
    ///
    /// @param stopNs when the member has begun to stop; empty while it runs
    void elections(OptionalLong stopNs) {
        for (ElectionHistory.Election one : member.elections().latest()) {
            if (one.term() > term) {
                term = one.term();
                boolean stops = stopNs.isPresent() && one.atNs() - stopNs.getAsLong() > 0
                        && one.before() == member.id()
                        && one.cause() == EventCause.TRANSFER;
                events.add(one.atNs(), EventRecord.of(EventKind.ELECTION, one.leader())
                        .withElection(term, one.before())
                        .withCause(stops ? EventCause.STOP : one.cause())
                        .withMs(TimeUnit.NANOSECONDS.toMillis(one.leaderlessNs())));
            }
        }
    }

    private void contacts(long nowNs) {
        Membership members = member.cluster().membership();
        for (MemberRow row : members.members()) {
            if (row.id() == member.id() || row.clientUrls().isEmpty()) {
                continue;
            }
            if (reaches(row.id())) {
                contacts.computeIfAbsent(row.id(), id -> new Trouble(CONTACT, id, events));
            }
            firstContacts.computeIfAbsent(row.id(), id -> new Trouble(FIRST_CONTACT, id, events))
                    .look(!contacts.containsKey(row.id()), beforeNs, nowNs);
        }
        firstContacts.keySet().removeIf(id -> members.find(id).isEmpty());
        contacts.keySet().removeIf(id -> members.find(id).isEmpty());
        contacts.forEach((id, contact) -> contact.look(!reaches(id), beforeNs, nowNs));
        connecting.keySet().retainAll(contacts.keySet());
        contacts.keySet().stream().filter(this::reaches).forEach(id -> newConnections(id, nowNs));
    }

    private void newConnections(long id, long nowNs) {
        Optional<String> reason = member.links().connectionFaults().stream()
                .filter(fault -> fault.peer() == id && fault.outgoing())
                .map(ConnectionFault::reason).findAny();
        connecting.computeIfAbsent(id, _ -> new Trouble(CONNECTING, id, events))
                .look(reason.isPresent(), beforeNs, nowNs, reason.orElse(""));
    }

    private boolean reaches(long id) {
        return member.links().activeSinceNs(id) != PeerLinks.NEVER;
    }

    /// For how many milliseconds each lost member has been lost, by its id. Any thread.
    Map<String, Long> lost(long nowNs) {
        Map<String, Long> lost = new HashMap<>();
        contacts.forEach((id, contact) -> contact.sinceNs().ifPresent(sinceNs -> lost.put(
                Long.toHexString(id), TimeUnit.NANOSECONDS.toMillis(nowNs - sinceNs))));
        return lost;
    }
}
