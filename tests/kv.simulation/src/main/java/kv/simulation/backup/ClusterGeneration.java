package kv.simulation.backup;

import java.util.Optional;
import kv.simulation.checker.CommittedLog;

/// The lifetime of one cluster, from its founding or restore until the loss of all its disks.
///
/// @param number the number of disasters before this cluster
/// @param site where the cluster stores its backup
/// @param log the entries that the cluster has committed
/// @param restoredFrom the generation from which it was restored; empty if it was founded empty
public record ClusterGeneration(int number, BackupSite site, CommittedLog log,
        Optional<ClusterGeneration> restoredFrom) {

    /// Whether this generation is `other`, or descends from it through restores.
    boolean descendsFrom(ClusterGeneration other) {
        return this == other
                || restoredFrom.filter(earlier -> earlier.descendsFrom(other)).isPresent();
    }
}
