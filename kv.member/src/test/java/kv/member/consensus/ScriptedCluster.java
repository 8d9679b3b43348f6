package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import kv.member.loop.Clock;
import kv.raft.model.ConfState;
import kv.raft.model.Message;
import kv.raft.model.RaftConfig;

/// A few real raft loops on one thread, with a clock and a network that the test controls. Nothing
/// happens by chance, and time passes only in [#tick] and [#advanceClock].
///
/// Each action of the test ends with [#runUntilIdle]: all that is not dropped, delayed, stalled or
/// paused takes place at once. At the start, member 1 leads term 1 and all members have applied its
/// first entry.
final class ScriptedCluster implements Clock {

    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    static final int ELECTION_TICKS = 10;

    private final Map<Long, ScriptedMember> members = new TreeMap<>();
    private final Queue<Packet> inFlight = new ArrayDeque<>();
    private final List<Packet> delayed = new ArrayList<>();
    private final List<Packet> sent = new ArrayList<>();
    private Predicate<Packet> dropRule = packet -> false;
    private Predicate<Packet> delayRule = packet -> false;
    private long nowNs = TimeUnit.HOURS.toNanos(1);

    /// One message on the scripted network.
    ///
    /// @param content a [Message] or a [TermProposal]
    record Packet(long from, long to, Object content) {

        boolean is(Class<?> kind) {
            return kind.isInstance(content);
        }

        boolean isProposal() {
            return is(TermProposal.class) || is(Message.Propose.class);
        }
    }

    ScriptedCluster(int size) {
        this(size, RaftConfig.Limits.DEFAULT);
    }

    ScriptedCluster(int size, RaftConfig.Limits limits) {
        ConfState voters = ConfState.ofVoters(LongStream.rangeClosed(1, size).toArray());
        for (long id = 1; id <= size; id++) {
            members.put(id, new ScriptedMember(this, id, voters, limits));
        }
        members.values().forEach(member -> member.loop.onStart());
        runUntilIdle();
        assertTrue(member(1).loop.view().leads());
        sent.clear();
    }

    ScriptedMember member(long id) {
        return members.get(id);
    }

    /// Replaces a member by one that has just started with an empty disk.
    ScriptedMember restartEmpty(long id) {
        var member = new ScriptedMember(
                this, id, member(id).status().confState(), RaftConfig.Limits.DEFAULT);
        members.put(id, member);
        member.loop.onStart();
        return member;
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    /// Drops the matching packets from now on, in addition to those of earlier calls.
    void drop(Predicate<Packet> packets) {
        dropRule = dropRule.or(packets);
    }

    /// Drops all packets from and to a member.
    void isolate(ScriptedMember member) {
        drop(packet -> packet.from() == member.id || packet.to() == member.id);
    }

    /// Stops dropping packets.
    void heal() {
        dropRule = packet -> false;
    }

    /// Holds the matching packets back until [#deliverDelayed].
    void delay(Predicate<Packet> packets) {
        delayRule = packets;
    }

    /// Delivers the delayed packets in their order, and delays no more.
    void deliverDelayed() {
        delayRule = packet -> false;
        inFlight.addAll(delayed);
        delayed.clear();
        runUntilIdle();
    }

    /// Makes a member win the next term now, as if its leader had transferred the leadership to it.
    void elect(ScriptedMember member) {
        RaftView view = member.loop.view();
        member.receive(new Message.TimeoutNow(member.id, view.leader(), view.term()));
        assertTrue(member.loop.view().leads(), "a majority votes for member " + member.id);
    }

    void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            advanceClock(TICK_NS);
        }
    }

    /// Advances the clock in one step.
    void advanceClock(long durationNs) {
        nowNs += durationNs;
        runUntilIdle();
    }

    /// The packets of one kind that were sent since the start, whether or not they have arrived.
    List<Packet> sent(Class<?> kind) {
        return sent.stream().filter(packet -> packet.is(kind)).toList();
    }

    /// Runs the members and the network until they are idle.
    void runUntilIdle() {
        for (int round = 0; round < 1_000; round++) {
            boolean busy = false;
            for (ScriptedMember member : members.values()) {
                busy |= member.runTurn();
            }
            if (!busy && inFlight.isEmpty()) {
                return;
            }
            while (!inFlight.isEmpty()) {
                deliver(inFlight.remove());
            }
        }
        throw new AssertionError("the members never become idle");
    }

    void send(Packet packet) {
        sent.add(packet);
        (delayRule.test(packet) ? delayed : inFlight).add(packet);
    }

    private void deliver(Packet packet) {
        ScriptedMember sender = member(packet.from());
        ScriptedMember receiver = member(packet.to());
        boolean arrives = receiver != null && !dropRule.test(packet);
        if (packet.content() instanceof Message.InstallSnapshot message) {
            sender.loop.tell(new RaftEvent.SnapshotSent(packet.to(), arrives));
            if (arrives) {
                receiver.stateMachine.receiveSnapshot(message.snapshot(), sender.stateMachine);
            }
        }
        if (arrives) {
            receiver.enqueue(packet.content());
        }
    }
}
