package kv.simulation.backup;

import java.util.Optional;
import kv.simulation.checker.CommittedLog;

/// A cluster from its founding or its restore up to the loss of all its disks.
///
/// @param number how many disasters were before it
/// @param site where it stores its backup
/// @param log what it has committed
/// @param source the generation from which it was restored; empty if it was founded empty
public record Generation(int number, Site site, CommittedLog log, Optional<Generation> source) {

    /// Whether this is the other one, or has its data through restores.
    boolean comesFrom(Generation other) {
        return this == other || source.filter(earlier -> earlier.comesFrom(other)).isPresent();
    }
}
