package kv.simulation.checker;

/// Statistics of a run.
///
/// @param hash hash of the whole trace; equal runs have equal hashes
/// @param simulatedNs simulated duration
/// @param events number of simulation steps
/// @param entries committed log entries
/// @param answers client responses that were checked
/// @param watched events that watchers received
/// @param terms terms with a leader
/// @param expired expired leases
/// @param corrupted members lost to log corruption
/// @param grants grants of the lock and the election that were checked
/// @param rights what has happened with users
public record Report(long hash, long simulatedNs, long events, long entries, long answers,
        long watched, long terms, long expired, int corrupted, long grants,
        Rights.Counts rights) {
}
