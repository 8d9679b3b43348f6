package kv.simulation.world;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.member.cluster.peer.Network;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// The network between machines. It loses, duplicates, delays and reorders messages, and can be cut
/// between any two machines, in one direction or both. Proposals are never duplicated, because
/// neither connections nor the Raft core repeat them.
///
/// Confined to the simulation's thread.
public final class SimulatedNetwork {

    private static final int THOUSAND = 1_000;
    private static final int TELLS_LOSS = 3;
    /// In a mixed cluster, one of this many starts is that of an earlier program.
    private static final int EARLIER = 3;

    private final World world;
    private final SplittableRandom random;
    private final NetworkHost[] hosts;
    private final SimulatedLinks[] links;
    private final UnaryOperator<byte[]> snapshots;
    private final boolean[][] cut;
    /// The time at which the connection between two machines was last cut or restored.
    private final long[][] changedNs;
    /// Null for a machine whose bandwidth has no limit.
    private final ThinLink[] thinLinks;
    private final long[] offeredBytes;
    private Set<String> failingPaths = Set.of();
    private NetworkConditions conditions = NetworkConditions.HEALTHY;
    private boolean mixed;

    /// @param machines number of machines
    /// @param snapshots changes the bytes of a sent snapshot; the receiver gets the result
    public SimulatedNetwork(World world, int machines, UnaryOperator<byte[]> snapshots) {
        this.snapshots = snapshots;
        this.world = world;
        this.random = world.random().split();
        this.hosts = new NetworkHost[machines];
        this.links = new SimulatedLinks[machines];
        this.cut = new boolean[machines][machines];
        this.changedNs = new long[machines][machines];
        this.thinLinks = new ThinLink[machines];
        this.offeredBytes = new long[machines];
    }

    /// Returns the peer URL of a machine.
    public static String url(int machine) {
        return "http://m" + machine + ":2380";
    }

    private static int machine(URI url) {
        return Integer.parseInt(url.getHost().substring(1));
    }

    /// Connects a machine to the network.
    public void place(int machine, NetworkHost host) {
        hosts[machine] = host;
    }

    /// Changes the rates of lost and duplicated messages, and the latency.
    public void conditions(NetworkConditions now) {
        conditions = now;
    }

    /// Limits what a machine sends in Raft's messages, other than snapshots.
    public void limitBandwidth(int machine, long bytesPerSecond) {
        thinLinks[machine] = new ThinLink(world.timeline(), bytesPerSecond);
    }

    /// The size of all messages that limited links have taken for a machine.
    public long offeredBytes(int machine) {
        return offeredBytes[machine];
    }

    /// From now on, a member that starts may have the links of an earlier program.
    public void mixPrograms() {
        mixed = true;
    }

    /// From now on, exactly the requests for these paths of the peer port fail.
    public void failRequests(Set<String> paths) {
        failingPaths = paths;
    }

    /// Tells a machine, after the messages that are on their way, that another one refuses
    /// connections. That need not be true.
    public void refuse(int machine, int refusing) {
        if (machine != refusing && reaches(refusing, machine)) {
            later(machine, conditions.slowestNs() + travelNs(),
                    () -> links[machine].refusedBy(refusing));
        }
    }

    /// Called when only the process on a machine has ended, so that its kernel refuses all others.
    public void processEnded(int machine) {
        for (int other = 0; other < hosts.length; other++) {
            refuse(other, machine);
        }
    }

    /// Whether the last member that has run on a machine takes proposals with a term.
    boolean takesTermProposals(int machine) {
        return links[machine] != null && !links[machine].earlier();
    }

    /// Cuts or restores the path from one machine to another.
    public void cut(int from, int to, boolean isCut) {
        if (cut[from][to] != isCut) {
            cut[from][to] = isCut;
            touched(from, to);
        }
    }

    /// Called when a machine has started or stopped.
    public void changed(int machine) {
        for (int other = 0; other < hosts.length; other++) {
            touched(machine, other);
        }
    }

    private void touched(int one, int other) {
        changedNs[one][other] = world.timeline().nowNs();
        changedNs[other][one] = world.timeline().nowNs();
    }

    /// Restores the connections between all machines.
    public void heal() {
        for (boolean[] ways : cut) {
            Arrays.fill(ways, false);
        }
        for (int machine = 0; machine < hosts.length; machine++) {
            changed(machine);
        }
    }

    private boolean reaches(int from, int to) {
        return hosts[to] != null && hosts[to].up() && !cut[from][to];
    }

    private long travelNs() {
        return 20_000 + random.nextLong(conditions.slowestNs());
    }

    /// Creates the network of the member on a machine. It can be used until that machine crashes.
    ///
    /// @param clock converts simulated time into the time of the machine's clock
    public Network of(int machine, LongUnaryOperator clock) {
        return new Network() {
            @Override
            public PeerLinks links(PeerIdentity self, PeerEvents events) {
                links[machine] = new SimulatedLinks(SimulatedNetwork.this, machine, events,
                        clock, mixed && random.nextInt(EARLIER) == 0);
                return links[machine];
            }

            @Override
            public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
                return SimulatedNetwork.this.ask(machine, request);
            }
        };
    }

    boolean connected(int one, int other) {
        return reaches(one, other) && !cut[other][one];
    }

    long changedNs(int one, int other) {
        return changedNs[one][other];
    }

    /// Delivers a message after a delay, or loses it.
    void transmit(SimulatedLinks from, int to, Message message) {
        int machine = from.machine();
        if (!reaches(machine, to) || random.nextInt(THOUSAND) < conditions.lostPerMille()) {
            if (random.nextInt(TELLS_LOSS) == 0) {
                later(machine, () -> from.events().unreachable(message.getTo()));
            }
            return;
        }
        carry(from, to, message);
        if (message.getType() != MessageType.MsgProp
                && random.nextInt(THOUSAND) < conditions.twicePerMille()) {
            carry(from, to, message);
        }
    }

    private void carry(SimulatedLinks from, int to, Message message) {
        Runnable travel = () -> later(to, () -> deliver(from, links[to], message));
        ThinLink link = thinLinks[from.machine()];
        if (link == null) {
            travel.run();
        } else {
            offeredBytes[to] += message.getSerializedSize();
            // As between real members, appends have a stream of their own.
            link.send(List.of(to, message.getType() == MessageType.MsgApp),
                    message.getSerializedSize(), travel);
        }
    }

    /// Runs an action on a machine after a delay, unless the machine has crashed or restarted in
    /// the meantime.
    void later(int machine, Runnable action) {
        later(machine, travelNs(), action);
    }

    private void deliver(SimulatedLinks from, SimulatedLinks to, Message message) {
        if (to.events().removed(message.getFrom())) {
            later(from.machine(), from.events()::expelled);
            return;
        }
        world.invariants().require(!to.earlier() || message.getType() != MessageType.MsgProp
                || message.getTerm() == 0, "earlier programs get no proposal with a term",
                () -> "m" + from.machine() + " sends one to m" + to.machine());
        to.introduce(message.getFrom(), from.machine());
        world.trace().mix(message.getType().getNumber() * 31L + message.getIndex());
        to.events().received(message, () -> { });
    }

    private CompletableFuture<PeerAnswer> ask(int machine, PeerRequest request) {
        CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
        int to = machine(request.url());
        later(machine, TimeUnit.MILLISECONDS.toNanos(request.timeoutMs()),
                () -> answer.completeExceptionally(new IOException("timed out")));
        if (!reaches(machine, to) || failingPaths.contains(request.path())) {
            later(machine, () -> answer.completeExceptionally(new IOException("refused")));
            return answer;
        }
        later(to, () -> hosts[to].answer(request).whenComplete((given, failure) -> {
            if (failure == null && reaches(to, machine)) {
                later(machine, () -> answer.complete(given));
            }
        }));
        return answer;
    }

    void later(int machine, long delayNs, Runnable action) {
        long life = hosts[machine].life();
        world.timeline().after(delayNs, () -> {
            if (hosts[machine].up() && hosts[machine].life() == life) {
                hosts[machine].act(action);
            }
        });
    }

    PeerEvents events(int machine) {
        return links[machine].events();
    }

    /// Whether the connection that transfers a snapshot still exists.
    boolean goesOn(SimulatedLinks from, int to) {
        return links[from.machine()] == from && hosts[from.machine()].up()
                && connected(from.machine(), to)
                && random.nextInt(THOUSAND) >= conditions.lostPerMille() / 10;
    }

    byte[] arriving(byte[] snapshot) {
        return snapshots.apply(snapshot);
    }

    void trace(String line) {
        world.trace().add(line);
    }

    /// Lists the connections that are cut, for the trace.
    public List<String> cuts() {
        List<String> pairs = new ArrayList<>();
        for (int from = 0; from < cut.length; from++) {
            for (int to = 0; to < cut.length; to++) {
                if (cut[from][to]) {
                    pairs.add(from + ">" + to);
                }
            }
        }
        return pairs;
    }

    int target(URI url) {
        return machine(url);
    }
}
