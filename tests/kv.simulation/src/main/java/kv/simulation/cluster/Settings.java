package kv.simulation.cluster;

import java.util.List;
import java.util.function.Supplier;
import kv.simulation.plant.Bug;
import kv.simulation.plant.PlantedBug;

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
public record Settings(int members, int seconds, int spares, boolean restored,
        Supplier<PlantedBug> plant, List<FaultInjector.Kind> faults, boolean users,
        boolean backup) {

    /// Returns the default settings for a seed: three, five or seven members. One in four clusters
    /// starts from a restored snapshot, and one in five has users.
    public static Settings of(long seed) {
        int[] sizes = {3, 3, 5, 3, 5, 7};
        return new Settings(sizes[Math.floorMod(seed, sizes.length)], 40, 2,
                Math.floorMod(seed, 4) == 2, () -> PlantedBug.NONE, List.of(),
                Math.floorMod(seed, 5) == 0, false);
    }

    /// Returns the same settings with a planted bug.
    public Settings with(Bug bug) {
        return new Settings(members, seconds, spares, false, bug::plant, faults, false, backup);
    }

    /// Returns the same settings with another number of members.
    public Settings withMembers(int count) {
        return new Settings(count, seconds, spares, restored, plant, faults, users, backup);
    }

    /// Returns the same settings with another duration.
    public Settings withSeconds(int length) {
        return new Settings(members, length, spares, restored, plant, faults, users, backup);
    }

    /// Returns the same settings with a continuous backup.
    Settings withBackup() {
        return new Settings(members, seconds, spares, restored, plant, faults, users, true);
    }

    /// Returns the same settings with additional faults.
    Settings withFaults(List<FaultInjector.Kind> kinds) {
        return new Settings(members, seconds, spares, restored, plant, kinds, users, backup);
    }
}
