package kv.store.mvcc;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.store.index.Hit;
import kv.store.lease.Lessor;
import kv.store.range.Interval;
import kv.store.range.KeyReads;

/// Executes Put and DeleteRange requests. Confined to kvd-apply. All checks precede the first
/// change, so a rejected request changes nothing.
final class KvOps {

    private final Changes changes;
    private final Lessor lessor;
    private final ResponseRows rows;

    /// @param rows reads the previous key-value pairs that a response contains
    KvOps(Changes changes, Lessor lessor, ResponseRows rows) {
        this.changes = changes;
        this.lessor = lessor;
        this.rows = rows;
    }

    /// Executes a Put request.
    ///
    /// @param headers creates the response's header
    PutResponse put(PutRequest request, Headers headers) {
        if (request.getLease() != 0) {
            lessor.require(request.getLease());
        }
        byte[] key = request.getKey().toByteArray();
        Hit found = changes.find(key);
        boolean returnsPair = rows.needed() && request.getPrevKv();
        if (!request.getIgnoreValue() && !request.getIgnoreLease() && !returnsPair) {
            changes.put(key, found, request.getValue(), request.getLease());
            return PutResponse.newBuilder().setHeader(headers.at(changes.revision())).build();
        }
        return putOver(request, key, found, headers, returnsPair);
    }

    private PutResponse putOver(
            PutRequest request, byte[] key, Hit found, Headers headers,
            boolean returnsPair) {
        if (found == null && (request.getIgnoreValue() || request.getIgnoreLease())) {
            throw new KvException(ErrorCode.KEY_NOT_FOUND);
        }
        PutResponse.Builder response = PutResponse.newBuilder();
        KeyReads reads = changes.reads();
        if (found != null && returnsPair) {
            rows.pairs(reads, List.of(found)).forEach(response::setPrevKv);
        }
        ByteString value =
                request.getIgnoreValue() ? reads.read(found).value() : request.getValue();
        long lease = request.getIgnoreLease() ? lessor.leaseOf(found) : request.getLease();
        changes.put(key, found, value, lease);
        return response.setHeader(headers.at(changes.revision())).build();
    }

    /// Executes a DeleteRange request.
    ///
    /// @param headers creates the response's header
    DeleteRangeResponse deleteRange(DeleteRangeRequest request, Headers headers) {
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder();
        long deleted = changes.delete(Interval.of(request.getKey(), request.getRangeEnd()),
                hits -> {
                    if (request.getPrevKv()) {
                        response.addAllPrevKvs(rows.pairs(changes.reads(), hits));
                    }
                });
        return response.setDeleted(deleted).setHeader(headers.at(changes.revision())).build();
    }
}
