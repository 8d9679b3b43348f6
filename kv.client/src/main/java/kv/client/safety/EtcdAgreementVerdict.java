package kv.client.safety;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import kv.api.report.EtcdAgreement;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.cluster.Verdict.Level;

/// Describes how a member's data compares with that of etcd. Stateless.
final class EtcdAgreementVerdict {

    private EtcdAgreementVerdict() {
    }

    /// @param contradicted whether a majority of the voters has other data
    static Verdict of(String member, EtcdAgreement agreement, boolean contradicted) {
        String evidence = member + " has followed etcd since " + time(agreement.followsSinceMs())
                + (agreement.equalRevision() == 0 ? ". No comparison has confirmed its hash yet. "
                        : ". Its hash equalled etcd's up to revision " + agreement.equalRevision()
                                + ", at " + time(agreement.equalMs()) + ". ")
                + agreement.remark();
        if (!contradicted) {
            return agreement.disputed()
                    ? new Verdict(Level.CONCERN, evidence.strip(), "Compare all members:",
                            List.of("endpoint hashkv --cluster"), Topic.DIFFERENT_REPLICA)
                    : new Verdict(Level.HEALTHY, evidence.strip(), "", List.of(),
                            Topic.DIFFERENT_REPLICA);
        }
        return new Verdict(Level.CONCERN, "The data of " + member + " differs from that of most"
                + " voters, so it serves no data. " + evidence.strip(), "Keep a copy of its data"
                + " directory, and replace it. See If the replica differs in docs/trial.md.",
                List.of(), Topic.DIFFERENT_REPLICA);
    }

    private static Instant time(long unixMs) {
        return Instant.ofEpochMilli(unixMs).truncatedTo(ChronoUnit.SECONDS);
    }
}
