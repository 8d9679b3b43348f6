package kv.simulation.backup;

import java.util.Optional;
import kv.simulation.checker.CommittedLog;

/// The lifetime of one cluster, from its founding or restore until the loss of all its disks.
///
/// @param number the number of disasters before this cluster
/// @param site where the cluster stores its backup
/// @param log the entries that the cluster has committed
/// @param source the generation from which it was restored; empty if it was founded empty
public record Generation(int number, Site site, CommittedLog log, Optional<Generation> source) {

    /// Whether this generation is `other`, or descends from it through restores.
    boolean comesFrom(Generation other) {
        return this == other || source.filter(earlier -> earlier.comesFrom(other)).isPresent();
    }
}
