package kv.store.quota;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.Interval;
import kv.store.range.KeyReads;

/// Computes what a transaction would add to each enforced quota, by the larger of its branches.
/// Reads only the key index. An instance serves one computation.
public final class WriteGrowth {
    private final QuotaTable table;
    private final KeyReads reads;
    /// The quotas for which deletions are subtracted.
    private final Set<PrefixQuota> creditedQuotas;
    /// More than the bytes and the keys that the request can add, so no deletion is walked further.
    private final long requestBytes;
    /// The keys that earlier operations may have replaced or deleted. Deletions can overlap each
    /// other and some puts, but a key frees its room only once.
    private final List<Interval> freed = new ArrayList<>();

    /// What a request adds to one prefix; negative if the prefix shrinks.
    ///
    /// @param updatedKey null unless an update is the request's only change of the prefix
    public record Growth(long bytes, long keys, byte[] updatedKey) {
        private Growth plus(Growth other) {
            return new Growth(bytes + other.bytes, keys + other.keys, null);
        }

        private Growth larger(Growth other) {
            if (other == null) {
                return new Growth(Math.max(bytes, 0), Math.max(keys, 0), updatedKey);
            }
            return new Growth(Math.max(bytes, other.bytes), Math.max(keys, other.keys), null);
        }
    }

    private WriteGrowth(
            QuotaTable table, KeyReads reads, Set<PrefixQuota> creditedQuotas, long requestBytes) {
        this.table = table;
        this.reads = reads;
        this.creditedQuotas = creditedQuotas;
        this.requestBytes = requestBytes;
    }

    /// The growth by the puts alone. Safe on event loops.
    public static Map<PrefixQuota, Growth> ofPuts(
            QuotaTable table, KeyReads reads, TxnRequest request) {
        return new WriteGrowth(table, reads, Set.of(), 0).ofTxn(request);
    }

    /// The growth by the puts, less the deletions. May take as long as a count of the deleted keys.
    public static Map<PrefixQuota, Growth> net(
            QuotaTable table, KeyReads reads, TxnRequest request) {
        Set<PrefixQuota> written = ofPuts(table, reads, request).keySet();
        return new WriteGrowth(table, reads, written, request.getSerializedSize()).ofTxn(request);
    }

    private Map<PrefixQuota, Growth> ofTxn(TxnRequest txn) {
        int freedBefore = freed.size();
        Map<PrefixQuota, Growth> success = ofBranch(txn.getSuccessList());
        // Only one branch runs, so both may free the same keys.
        List<Interval> tail = freed.subList(freedBefore, freed.size());
        List<Interval> freedBySuccess = List.copyOf(tail);
        tail.clear();
        Map<PrefixQuota, Growth> failure = ofBranch(txn.getFailureList());
        freed.addAll(freedBySuccess);
        if (txn.getCompareCount() == 0 && failure.isEmpty()) {
            return success; // this branch always runs, so its deletions count
        }
        success.replaceAll((quota, growth) -> growth.larger(failure.get(quota)));
        failure.forEach((quota, growth) -> success.putIfAbsent(quota, growth.larger(null)));
        return success;
    }

    private Map<PrefixQuota, Growth> ofBranch(List<RequestOp> operations) {
        Map<PrefixQuota, Growth> sum = new LinkedHashMap<>();
        for (RequestOp operation : operations) {
            if (operation.hasRequestPut()) {
                addPut(operation.getRequestPut(), sum);
            } else if (operation.hasRequestDeleteRange() && !creditedQuotas.isEmpty()) {
                addDeletion(operation.getRequestDeleteRange(), sum);
            } else if (operation.hasRequestTxn()) {
                ofTxn(operation.getRequestTxn())
                        .forEach((quota, growth) -> sum.merge(quota, growth, Growth::plus));
            }
        }
        return sum;
    }

    private void addPut(PutRequest put, Map<PrefixQuota, Growth> sum) {
        byte[] key = put.getKey().toByteArray();
        PrefixQuota quota = table.covering(key);
        if (quota == null || !quota.isEnforced()) {
            return;
        }
        Hit current = reads.find(key);
        if (put.getIgnoreValue() && current == null) {
            return; // the put will fail
        }
        int valueBytes = put.getIgnoreValue() ? current.valueBytes() : put.getValue().size();
        if (current == null || isFreed(key)) {
            sum.merge(quota, new Growth((long) key.length + valueBytes, 1, null), Growth::plus);
            return;
        }
        sum.merge(quota, new Growth(valueBytes - current.valueBytes(), 0, key), Growth::plus);
        if (!creditedQuotas.isEmpty()) {
            freed.add(new Interval(key, null, true));
        }
    }

    private void addDeletion(DeleteRangeRequest deletion, Map<PrefixQuota, Growth> sum) {
        Interval range = Interval.of(deletion.getKey(), deletion.getRangeEnd());
        for (PrefixQuota quota : creditedQuotas) {
            Interval covered = range.within(quota.usage().range());
            if (!covered.empty()) {
                sum.merge(quota, ofDeletion(covered), Growth::plus);
            }
        }
        freed.add(range);
    }

    private Growth ofDeletion(Interval range) {
        long bytes = 0;
        long keys = 0;
        IndexCursor cursor = reads.index().cursor(range.from(), range.to());
        while (keys < requestBytes && cursor.next()) {
            reads.requireWanted();
            Hit hit = cursor.at(reads.revision());
            if (hit != null && !isFreed(hit.key())) {
                bytes += PrefixUsage.sizeOf(hit);
                keys++;
            }
        }
        return new Growth(-bytes, -keys, null);
    }

    private boolean isFreed(byte[] key) {
        for (Interval range : freed) {
            if (range.contains(key)) {
                return true;
            }
        }
        return false;
    }
}
