package kv.admin.overview;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.admin.cluster.Links;
import kv.admin.frame.Inline;

/// The response of `/api/v1/status`. Ids are hex strings, because numbers in browsers are exact
/// only up to 2^53. Counters are cumulative; the page computes rates. Unknown values are omitted.
///
/// @param atMs the time, on a clock that is only meaningful for differences
/// @param figures some metrics of the member
/// @param calls the number of calls by clients, by method
/// @param rates the requests per second in the last hour, every ten seconds, the oldest first
/// @param missing what the server does not report, in words
/// @param backup only with `--backup-url`
/// @param agreements how the data of members compares with that of etcd
record Status(long atMs, Summary verdict, Optional<Cluster> cluster, Optional<List<Member>> members,
        Optional<List<Alarm>> alarms, Map<String, Double> figures, Map<String, Double> calls,
        List<Double> rates, List<String> missing, Optional<Backup> backup,
        List<String> agreements) {

    /// The continuous backup.
    ///
    /// @param revision the newest that can be restored
    /// @param ageMs the age of the newest moment that can be restored
    record Backup(String sentence, Optional<Long> revision, Optional<Long> ageMs) {
    }

    /// The state in a sentence, and the next step.
    ///
    /// @param notes further problems, coming trouble, and what is unchecked
    /// @param noteLinks where each of the notes leads
    record Summary(String level, String sentence, String advice, List<String> commands,
            @Inline Links links, List<String> notes, List<Links> noteLinks) {
    }

    /// @param answering the id of the member that responded
    /// @param readMicros the duration of a linearizable read
    /// @param readFailure why that read has failed
    record Cluster(String id, String answering, Optional<String> answeringName,
            Optional<String> leader, long term, long revision, Optional<Long> readMicros,
            Optional<String> readFailure) {
    }

    /// @param silence the reason why the member did not respond
    /// @param lag the number of log entries that it is behind the leader
    /// @param trips the number of round trips to it, which took `tripSeconds` together
    /// @param calls the number of calls by clients, by method; missing without its metrics
    /// @param downSince when the other members have lost it
    record Member(String id, String name, String role, List<String> clientUrls,
            Optional<String> silence, @Inline Report report, Optional<Long> lag,
            Optional<Double> trips, Optional<Double> tripSeconds,
            Optional<Map<String, Double>> calls, Optional<String> downSince) {
    }

    /// What a member says about itself.
    ///
    /// @param release that of kvd; `version` is the one of etcd's API
    record Report(Optional<String> version, Optional<String> release, Optional<Long> dbBytes,
            Optional<Long> dbUsedBytes, Optional<Long> quotaBytes, Optional<Long> quotaUsedBytes,
            Optional<Long> raftIndex, Optional<Long> appliedIndex, Optional<List<String>> errors) {
    }

    /// @param member the name of the member that has raised it
    record Alarm(String kind, String member) {
    }
}
