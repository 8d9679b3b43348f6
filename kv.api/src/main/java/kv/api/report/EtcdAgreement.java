package kv.api.report;

/// A member's evidence that its data equals that of the cluster's etcd voters.
///
/// @param followsSinceMs since when the member has applied every entry itself, without a snapshot
/// @param equalRevision the highest revision since then at which its hash equalled etcd's, or 0
/// @param equalMs the time of that comparison
/// @param disputed whether any voter had another hash in the last comparison
/// @param remark why the last comparison had no result, or which voter differed; may be empty
public record EtcdAgreement(
        long followsSinceMs, long equalRevision, long equalMs, boolean disputed, String remark) {
}
