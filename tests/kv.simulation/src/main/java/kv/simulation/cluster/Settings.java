package kv.simulation.cluster;

import java.util.List;
import java.util.function.Supplier;
import kv.simulation.plant.Bug;
import kv.simulation.plant.PlantedBug;
import kv.store.memory.MemoryPlan;

/// Parameters of a run.
///
/// @param members initial number of voters
/// @param seconds simulated time during which faults are injected
/// @param spares number of additional machines that can join the cluster
/// @param restored whether the cluster starts from a restored snapshot; members are then replaced
///        too
/// @param plant the bug that is planted into the members
/// @param faults faults to inject in addition to those that the seed selects
/// @param users whether authentication is turned on and off, and permissions change
/// @param backup whether the members write a continuous backup to a failing target
/// @param smallMemory whether the members have so little memory that a client fills it
/// @param replicas number of further machines that join as replicas
public record Settings(int members, int seconds, int spares, boolean restored,
        Supplier<PlantedBug> plant, List<FaultInjector.Kind> faults, boolean users,
        boolean backup, boolean smallMemory, int replicas) {

    /// Returns the default settings for a seed: three, five or seven members. One in four clusters
    /// starts from a restored snapshot, one in five has users, and one in six little memory.
    public static Settings of(long seed) {
        int[] sizes = {3, 3, 5, 3, 5, 7};
        return new Settings(sizes[Math.floorMod(seed, sizes.length)], 40, 2,
                Math.floorMod(seed, 4) == 2, () -> PlantedBug.NONE, List.of(),
                Math.floorMod(seed, 5) == 0, false, Math.floorMod(seed, 6) == 1, 0);
    }

    /// The memory of each member. A run must not depend on the heap of its JVM.
    MemoryPlan memory() {
        return new MemoryPlan(2L << 30, smallMemory ? 2L << 20 : 1L << 30, 1);
    }

    /// Returns the same settings with a planted bug. That of a replay needs little memory, and that
    /// of a deposed leader needs one that stays alive.
    public Settings with(Bug bug) {
        List<FaultInjector.Kind> needed = bug == Bug.STALE_LEADER_REVOKES
                ? List.of(FaultInjector.Kind.MOVE_LEADER) : faults;
        return new Settings(members, seconds, spares, false, bug::plant, needed, false, backup,
                smallMemory || bug == Bug.REPLAY_OVERTAKES_COMPACTION, replicas);
    }

    /// Returns the same settings with another number of members.
    public Settings withMembers(int count) {
        return new Settings(count, seconds, spares, restored, plant, faults, users, backup,
                smallMemory, replicas);
    }

    /// Returns the same settings for a sole voter that stays alone.
    Settings alone() {
        return new Settings(1, seconds, 0, restored, plant, faults, users, backup, smallMemory,
                replicas);
    }

    /// Returns the same settings with another duration.
    public Settings withSeconds(int length) {
        return new Settings(members, length, spares, restored, plant, faults, users, backup,
                smallMemory, replicas);
    }

    /// Returns the same settings with a continuous backup.
    Settings withBackup() {
        return new Settings(members, seconds, spares, restored, plant, faults, users, true, false,
                replicas);
    }

    /// Returns the same settings with replicas, which serve clients like the other members.
    Settings withReplicas(int count) {
        return new Settings(members, seconds, spares, restored, plant, faults, users, backup,
                smallMemory, count);
    }

    /// Returns the same settings with additional faults.
    Settings withFaults(List<FaultInjector.Kind> kinds) {
        return new Settings(members, seconds, spares, restored, plant, kinds, users, backup,
                smallMemory, replicas);
    }
}
