package kv.member.call.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.spi.audit.AuditRecord;
import kv.member.log.KeyText;

/// The keys and other details that one call has changed or tried to change, for its audit record.
/// Immutable after its construction.
final class CallEffect {
    private static final int MAX_KEY_BYTES = 512;

    private final List<AuditRecord.Keys> keys = new ArrayList<>();
    private final String detail;
    private final long revision;
    private long changedKeyCount;
    /// Whether the call at most writes single keys, so that it is audited only if all writes are.
    private boolean ordinaryWrite;

    /// Creates the effect of a change that involves no keys.
    CallEffect(String detail) {
        this.detail = detail;
        revision = 0;
    }

    /// @param response null if the call has failed
    /// @param leaseKeys the keys of the lease that the call has revoked
    CallEffect(MessageLite request, MessageLite response, LeaseKeys leaseKeys) {
        detail = AuditedCalls.detail(request).orElse("") + switch (response) {
            case MemberAddResponse added ->
                    " member=" + Long.toHexString(added.getMember().getID());
            case LeaseGrantResponse granted -> " lease=" + Long.toHexString(granted.getID());
            case null, default -> "";
        };
        revision = revision(response);
        ordinaryWrite =
                AuditedCalls.detail(request).isEmpty() || !AuditedCalls.covers(request, false);
        switch (request) {
            case PutRequest put -> addPut(put, response instanceof PutResponse);
            case DeleteRangeRequest deletion -> addDelete(deletion,
                    response instanceof DeleteRangeResponse done ? done.getDeleted() : 0);
            case TxnRequest txn -> addTxn(txn, response instanceof TxnResponse done ? done : null);
            case LeaseRevokeRequest leaseRevokeRequest -> {
                leaseKeys.firstKeys()
                        .forEach(key -> addKeyRange(ByteString.copyFrom(key), ByteString.EMPTY));
                changedKeyCount = response == null ? 0 : leaseKeys.count();
                ordinaryWrite = leaseKeys.count() == 0;
            }
            case AuthRoleGrantPermissionRequest grant ->
                    addKeyRange(grant.getPerm().getKey(), grant.getPerm().getRangeEnd());
            case AuthRoleRevokePermissionRequest revoke ->
                    addKeyRange(revoke.getKey(), revoke.getRangeEnd());
            default -> { }
        }
    }

    private static long revision(MessageLite response) {
        return switch (response) {
            case PutResponse put -> put.getHeader().getRevision();
            case DeleteRangeResponse deletion -> deletion.getHeader().getRevision();
            case TxnResponse txn -> txn.getHeader().getRevision();
            case LeaseRevokeResponse revocation -> revocation.getHeader().getRevision();
            case null, default -> 0;
        };
    }

    /// Adds the keys of the transaction's branch that ran. Without a response that branch is
    /// unknown, so both are added.
    private void addTxn(TxnRequest txn, TxnResponse response) {
        if (response == null) {
            txn.getSuccessList().forEach(operation -> addOperation(operation, null));
            txn.getFailureList().forEach(operation -> addOperation(operation, null));
            return;
        }
        List<RequestOp> branch =
                response.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
        for (int at = 0; at < Math.min(branch.size(), response.getResponsesCount()); at++) {
            addOperation(branch.get(at), response.getResponses(at));
        }
    }

    private void addOperation(RequestOp operation, ResponseOp response) {
        switch (operation.getRequestCase()) {
            case REQUEST_PUT -> addPut(operation.getRequestPut(), response != null);
            case REQUEST_DELETE_RANGE -> addDelete(operation.getRequestDeleteRange(),
                    response == null ? 0 : response.getResponseDeleteRange().getDeleted());
            case REQUEST_TXN -> addTxn(operation.getRequestTxn(),
                    response == null ? null : response.getResponseTxn());
            case REQUEST_RANGE, REQUEST_NOT_SET -> { }
        }
    }

    private void addPut(PutRequest put, boolean done) {
        addKeyRange(put.getKey(), ByteString.EMPTY);
        changedKeyCount += done ? 1 : 0;
    }

    private void addDelete(DeleteRangeRequest deletion, long deleted) {
        changedKeyCount += deleted;
        if (!deletion.getRangeEnd().isEmpty()) {
            ordinaryWrite = false;
            if (keys.size() == LeaseKeys.MAX_LISTED_KEYS) { // single keys must not hide a range
                keys.stream().filter(named -> named.end().isEmpty()).findFirst()
                        .ifPresent(keys::remove);
            }
        }
        addKeyRange(deletion.getKey(), deletion.getRangeEnd());
    }

    private void addKeyRange(ByteString key, ByteString end) {
        if (keys.size() < LeaseKeys.MAX_LISTED_KEYS) {
            keys.add(new AuditRecord.Keys(text(key), text(end)));
        }
    }

    private static String text(ByteString key) {
        return key.size() <= MAX_KEY_BYTES
                ? KeyText.of(key) : KeyText.of(key.substring(0, MAX_KEY_BYTES)) + "...";
    }

    List<AuditRecord.Keys> keys() {
        return List.copyOf(keys);
    }

    String detail() {
        return detail;
    }

    long revision() {
        return revision;
    }

    long changedKeyCount() {
        return changedKeyCount;
    }

    boolean isOrdinaryWrite() {
        return ordinaryWrite;
    }
}
