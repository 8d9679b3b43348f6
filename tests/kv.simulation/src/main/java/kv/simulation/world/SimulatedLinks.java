package kv.simulation.world;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import kv.api.pb.raftpb.Message;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.SnapshotSource;

/// The links of one member over the [SimulatedNetwork], from its start until its crash.
/// Those of an *earlier program*, such as etcd, know neither proposals with a term nor that another
/// process is gone.
final class SimulatedLinks implements PeerLinks {

    private final SimulatedNetwork network;
    private final int machine;
    private final PeerEvents events;
    private final LongUnaryOperator clock;
    private final boolean earlier;
    private final Map<Long, Integer> machines = new TreeMap<>();

    SimulatedLinks(SimulatedNetwork network, int machine, PeerEvents events,
            LongUnaryOperator clock, boolean earlier) {
        this.earlier = earlier;
        this.network = network;
        this.machine = machine;
        this.events = events;
        this.clock = clock;
    }

    int machine() {
        return machine;
    }

    PeerEvents events() {
        return events;
    }

    boolean earlier() {
        return earlier;
    }

    /// Called when the connections with a machine have closed, and it refuses new ones.
    void refusedBy(int other) {
        machines.forEach((id, place) -> {
            if (place == other && !earlier) {
                events.gone(id);
            }
        });
    }

    /// Stores the machine from which messages of an unknown member come, so that responses reach
    /// it.
    void introduce(long id, int other) {
        machines.putIfAbsent(id, other);
    }

    @Override
    public void send(List<Message> messages) {
        for (Message message : messages) {
            Integer to = machines.get(message.getTo());
            if (to != null) {
                network.transmit(this, to, message);
            }
        }
    }

    @Override
    public boolean sendTermProposal(Message proposal) {
        Integer to = machines.get(proposal.getTo());
        if (earlier || to == null || !network.takesTermProposals(to)) {
            return false;
        }
        network.transmit(this, to, proposal);
        return true;
    }

    @Override
    public void sendSnapshot(SnapshotSource snapshot) {
        Integer to = machines.get(snapshot.header().getTo());
        if (to == null) {
            snapshot.end(false, "unknown member");
        } else {
            new SnapshotTransfer(network, this, to, snapshot).begin();
        }
    }

    @Override
    public void connect(long id, List<URI> urls) {
        int other = network.target(urls.getFirst());
        if (other != machine) {
            machines.put(id, other);
        }
    }

    @Override
    public void disconnect(long id) {
        machines.remove(id);
    }

    @Override
    public long activeSinceNs(long id) {
        Integer other = machines.get(id);
        return other == null || !network.connected(machine, other)
                ? NEVER : clock.applyAsLong(network.changedNs(machine, other));
    }

    @Override
    public int active() {
        return (int) machines.values().stream()
                .filter(other -> network.connected(machine, other)).count();
    }

    @Override
    public OptionalDouble roundTripSeconds(long id) {
        return OptionalDouble.empty();
    }

    @Override
    public void close() {
        machines.clear();
    }
}
