package kv.simulation.plant;

import java.util.List;
import kv.api.service.Services;
import kv.member.Member;
import kv.member.consensus.RaftOutputs;
import kv.member.loop.Loop;
import kv.simulation.disk.SimulatedDisk;

/// A bug in every member of a run. Each run needs its own instance.
public interface PlantedBug {

    /// Stands for a run without a planted bug.
    PlantedBug NONE = new PlantedBug() {
    };

    /// Wraps the outputs of the Raft core, once for each start of a member.
    default RaftOutputs outputs(RaftOutputs real) {
        return real;
    }

    /// Wraps the services that clients call.
    default Services services(Services real) {
        return real;
    }

    /// Returns the loop that counts the time of a member's leases.
    default Loop leases(Member member) {
        return member.services().leases();
    }

    /// Changes a disk before its first use.
    default void disk(SimulatedDisk disk) {
        // By default, the disk is not changed.
    }

    /// Changes a member at each start, before it applies an entry.
    default void opened(Member member) {
        // By default, the member is not changed.
    }

    /// Changes the bytes of a sent snapshot. The receiver gets the result.
    default byte[] snapshot(byte[] sent) {
        return sent;
    }

    /// Additional flags for all members.
    default List<String> flags() {
        return List.of();
    }
}
