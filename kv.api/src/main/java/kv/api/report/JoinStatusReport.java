package kv.api.report;

/// How far a member has come in joining its cluster: the response to `/kvd/join`.
///
/// @param state `joining`, `stuck`, `replica`, or empty
/// @param error what the join waits for, or empty
/// @param nextStep what the operator should do if the error persists, or empty
/// @param otherCluster the id of the cluster that `--join` names; null unless the member's data
///     belongs to another one
/// @param lagSeconds an upper bound for the age of every write that a replica lacks; -1 if the
///     replica does not know, and null for other members
public record JoinStatusReport(String state, String error, String nextStep, String otherCluster,
        Double lagSeconds) {
}
