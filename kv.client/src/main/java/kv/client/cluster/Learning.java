package kv.client.cluster;

import java.util.OptionalLong;

/// What kvd tells about a learner that is joining or a replica. Immutable.
///
/// @param state `joining`, `stuck` or `replica`
/// @param obstacle what its join waits for; may be empty
/// @param nextStep what to do if that lasts; may be empty
/// @param lag the entries that it lacks according to the leader, if it does not respond itself yet
public record Learning(String state, String obstacle, String nextStep, OptionalLong lag) {
}
