package kv.member.service;

import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.CallContext;
import kv.member.call.CallerIdentifier;
import kv.member.cluster.Cluster;
import kv.member.consensus.command.Proposer;
import kv.store.auth.AccessCheck;
import kv.store.mvcc.ReadView;

/// What the services of a member share. Any thread.
///
/// @param proposer passes commands to consensus
/// @param callers identifies the user of a call
/// @param reads makes reads linearizable
/// @param pool runs reads that may block or take long
/// @param view provides the newest published state
/// @param cluster the members and versions after the last applied entry
/// @param headers creates response headers
public record ServiceContext(Proposer proposer, CallerIdentifier callers, Reads reads,
        ReadPool pool, Supplier<ReadView> view, Cluster cluster, Headers headers) {

    /// Returns the newest published state, after checking the caller's permissions in it. Call this
    /// again for each newer state that a read switches to.
    ///
    /// @param check checks the permissions; not called while authentication is off
    /// @throws kv.api.KvException if the caller lacks a permission
    public ReadView viewFor(CallContext call, Consumer<AccessCheck> check) {
        ReadView now = view.get();
        if (now.users().enabled()) {
            check.accept(now.access(callers.identify(call)));
        }
        return now;
    }

    /// Checks the caller's permissions for a transaction, in the newest published state.
    ///
    /// @throws kv.api.KvException if the caller lacks one
    public void checkPermissions(CallContext call, TxnRequest request) {
        viewFor(call, access -> access.txn(request));
    }

    /// The client that holds the watchers and leases of a call: its user, or else its connection.
    public String holder(CallContext call) {
        String user = user(call);
        if (!user.isEmpty()) {
            return "user " + user;
        }
        return call.peer().isEmpty() ? "a local client" : "connection " + call.peer();
    }

    /// The user of a call; empty without authentication or without a valid token.
    String user(CallContext call) {
        try {
            return callers.identify(call).user();
        } catch (KvException invalidToken) {
            return "";
        }
    }

    /// Creates a response header with the current revision.
    public ResponseHeader header() {
        return headers.at(view.get().revision());
    }
}
