package kv.member.consensus.apply;

import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.store.auth.AccessCheck;

/// Decides whether a user may execute a command while authentication is on. Checked when the
/// command is applied, with the user from its header and the users and roles after the previous
/// entry, so all members reach the same decision.
@FunctionalInterface
interface Permission {

    /// Allows everyone: either the cluster itself proposes the command, or the permission was
    /// checked before the proposal.
    Permission ANYONE = (access, command) -> { };

    /// Allows only users with the role `root`.
    Permission ROOT = (access, command) -> access.root();

    /// @throws kv.api.KvException if the user may not execute the command
    void check(AccessCheck access, InternalRaftRequest command);
}
