package kv.store.auth;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.authentication.Identity;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;
import kv.store.range.Interval;

/// Checks whether one caller may make a request, using one state of users and roles. Each method
/// returns normally if the caller may, and otherwise throws a [KvException] with etcd's error.
/// While authentication is off, everything is allowed.
///
/// Access to keys requires the state's current auth revision, even for root. Calls that require the
/// role `root` do not compare the revision. Both rules are etcd's: all members of a cluster, also
/// those that run etcd, must reach the same decision.
public final class AccessCheck {

    private final AuthState state;
    private final Lessor lessor;
    private final Identity caller;
    private final Scope scope;

    /// The checks in which releases of etcd differ.
    ///
    /// @param nestedTxns whether nested transactions are checked
    /// @param wholeTxnPuts whether a put in a transaction is checked like any put, or only its key
    /// @param rootLeases whether the keys of a lease are checked for root too
    public record Scope(boolean nestedTxns, boolean wholeTxnPuts, boolean rootLeases) {

        private static final Scope CURRENT = new Scope(true, true, false);
    }

    /// @param lessor finds the keys that are attached to a lease
    /// @param caller the authenticated user; [Identity#NONE] if there is none
    public AccessCheck(AuthState state, Lessor lessor, Identity caller) {
        this(state, lessor, caller, Scope.CURRENT);
    }

    private AccessCheck(AuthState state, Lessor lessor, Identity caller, Scope scope) {
        this.state = state;
        this.lessor = lessor;
        this.caller = caller;
        this.scope = scope;
    }

    /// Returns this check as an older release of etcd makes it.
    public AccessCheck with(Scope older) {
        return new AccessCheck(state, lessor, caller, older);
    }

    /// Requires that the caller has logged in as any user.
    public void identified() {
        if (state.enabled() && caller.equals(Identity.NONE)) {
            throw new KvException(ErrorCode.USER_EMPTY);
        }
    }

    /// Requires that the caller has the role `root`.
    public void root() {
        if (!state.enabled()) {
            return;
        }
        if (caller.user().isEmpty()) {
            throw new KvException(ErrorCode.USER_EMPTY);
        }
        Account account = state.account(caller.user())
                .orElseThrow(() -> new KvException(ErrorCode.USER_NOT_FOUND));
        if (!account.root()) {
            throw new KvException(ErrorCode.PERMISSION_DENIED);
        }
    }

    /// Users may read their own account; root may read every account.
    public void user(String name) {
        if (!name.equals(caller.user())) {
            root();
        }
    }

    /// Users may read the roles that they have; root may read every role.
    public void role(String name) {
        boolean own = state.account(caller.user())
                .filter(account -> account.roles().contains(name)).isPresent();
        if (!own) {
            root();
        }
    }

    /// Checks reading a range of keys.
    public void read(ByteString key, ByteString rangeEnd) {
        Account account = account();
        if (account != null && !account.mayRead(Interval.of(key, rangeEnd))) {
            throw new KvException(ErrorCode.PERMISSION_DENIED);
        }
    }

    private void write(ByteString key, ByteString rangeEnd) {
        Account account = account();
        if (account != null && !account.mayWrite(Interval.of(key, rangeEnd))) {
            throw new KvException(ErrorCode.PERMISSION_DENIED);
        }
    }

    /// The caller's account for access to keys; null while authentication is off.
    private Account account() {
        if (!state.enabled()) {
            return null;
        }
        if (caller.authRevision() == 0) {
            throw new KvException(ErrorCode.USER_EMPTY);
        }
        if (caller.authRevision() < state.revision()) {
            throw new KvException(ErrorCode.AUTH_OLD_REVISION);
        }
        return state.account(caller.user())
                .orElseThrow(() -> new KvException(ErrorCode.PERMISSION_DENIED));
    }

    /// Checks writing a key. If the request names a lease, the caller must also be allowed to write
    /// all keys that are already attached to it. Otherwise, revoking the lease would let the caller
    /// delete keys that it may not write.
    public void put(PutRequest request) {
        write(request.getKey(), ByteString.EMPTY);
        leaseKeysWritable(request.getLease());
        if (request.getPrevKv()) {
            read(request.getKey(), ByteString.EMPTY);
        }
    }

    /// Checks deleting a range of keys.
    public void delete(DeleteRangeRequest request) {
        write(request.getKey(), request.getRangeEnd());
        if (request.getPrevKv()) {
            read(request.getKey(), request.getRangeEnd());
        }
    }

    /// Checks a transaction with its nested ones: its comparisons and both branches.
    public void txn(TxnRequest request) {
        if (!state.enabled()) {
            return;
        }
        for (Compare compare : request.getCompareList()) {
            read(compare.getKey(), compare.getRangeEnd());
        }
        operations(request.getSuccessList());
        operations(request.getFailureList());
    }

    private void operations(List<RequestOp> operations) {
        for (RequestOp operation : operations) {
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> read(operation.getRequestRange().getKey(),
                        operation.getRequestRange().getRangeEnd());
                case REQUEST_PUT -> putInTxn(operation.getRequestPut());
                case REQUEST_DELETE_RANGE -> delete(operation.getRequestDeleteRange());
                case REQUEST_TXN -> nested(operation.getRequestTxn());
                case REQUEST_NOT_SET -> { }
            }
        }
    }

    private void putInTxn(PutRequest request) {
        if (scope.wholeTxnPuts()) {
            put(request);
        } else {
            write(request.getKey(), ByteString.EMPTY);
        }
    }

    private void nested(TxnRequest request) {
        if (scope.nestedTxns()) {
            txn(request);
        }
    }

    /// Checks revoking or renewing a lease: the caller must be allowed to write all attached keys.
    public void leaseKeysWritable(long id) {
        if (unlimited() && !(scope.rootLeases() && state.enabled())) {
            return;
        }
        lessor.find(id).ifPresent(lease -> {
            lessor.forEachKey(id, key -> write(ByteString.copyFrom(key), ByteString.EMPTY));
        });
    }

    /// Checks listing the keys of a lease: the caller must be allowed to read all of them.
    public void leaseKeysReadable(List<ByteString> keys) {
        if (!unlimited()) {
            keys.forEach(key -> read(key, ByteString.EMPTY));
        }
    }

    /// Checks listing all leases: the caller must be allowed to read all keys attached to any
    /// lease.
    public void leasesReadable() {
        if (!unlimited()) {
            lessor.all().forEach(this::keysReadable);
        }
    }

    private void keysReadable(Lease lease) {
        lessor.forEachKey(lease.id(), key -> read(ByteString.copyFrom(key), ByteString.EMPTY));
    }

    /// Whether all lease operations are allowed without checking keys: authentication is off, or
    /// the caller is root. The auth revision does not matter.
    private boolean unlimited() {
        return !state.enabled()
                || state.account(caller.user()).filter(Account::root).isPresent();
    }
}
