package kv.client.cluster;

import java.util.Optional;
import java.util.OptionalLong;

/// The state that kvd reports for a learner that is joining or a replica. Immutable.
///
/// @param state `joining`, `stuck` or `replica`
/// @param obstacle what the learner's join waits for; may be empty
/// @param nextStep what to do if the obstacle persists; may be empty
/// @param lagEntries the number of log entries that the learner is missing according to the leader;
///     present only while the learner does not respond itself
/// @param replicaLag how far a replica is behind in time
public record LearnerState(String state, String obstacle, String nextStep,
        OptionalLong lagEntries, Optional<ReplicaLag> replicaLag) {
}
