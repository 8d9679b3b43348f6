package kv.shell.render;

import com.google.protobuf.Message;
import java.util.List;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;

/// One of etcdctl's output formats. By default a method reports that the format does not support
/// this kind of response, as in etcdctl. Used by one thread.
public interface Format {

    /// The format's name on the command line.
    String name();

    /// Returns the format for keys that were read without their values.
    default Format withoutValues() {
        return this;
    }

    /// Returns the format that keeps the `managedFields` of decoded objects.
    default Format withManagedFields() {
        return this;
    }

    /// Prints the result of a put.
    default void put(PutResponse answer) {
        throw unsupported();
    }

    /// Prints the result of a get.
    default void range(RangeResponse answer) {
        throw unsupported();
    }

    /// Prints the result of a get that was received in several parts.
    default void ranges(List<RangeResponse> parts) {
        parts.forEach(this::range);
    }

    /// Prints the result of a delete.
    default void delete(DeleteRangeResponse answer) {
        throw unsupported();
    }

    /// Prints the result of a transaction and of its operations.
    default void txn(TxnResponse answer) {
        throw unsupported();
    }

    /// Prints the events of a watch.
    default void watch(WatchResponse answer) {
        throw unsupported();
    }

    /// Prints the members of the cluster.
    default void members(MemberListResponse answer) {
        throw unsupported();
    }

    /// Prints a change of the membership.
    ///
    /// @param sentence describes the change
    /// @param answer the server's response
    default void changed(String sentence, Message answer) {
        throw unsupported();
    }

    /// Prints the status of endpoints.
    default void statuses(List<Answer<StatusResponse>> answers) {
        throw unsupported();
    }

    /// Prints the hashes of the endpoints' data.
    default void hashes(List<Answer<HashKVResponse>> answers) {
        throw unsupported();
    }

    /// Prints whether endpoints are healthy.
    default void health(List<Health> endpoints) {
        throw unsupported();
    }

    /// Prints a new lease.
    default void granted(LeaseGrantResponse answer) {
        throw unsupported();
    }

    /// Prints a renewed lease.
    default void keptAlive(LeaseKeepAliveResponse answer) {
        throw unsupported();
    }

    /// Prints the remaining time of a lease.
    ///
    /// @param withKeys whether the request asked for the lease's keys
    default void timeToLive(LeaseTimeToLiveResponse answer, boolean withKeys) {
        throw unsupported();
    }

    /// Prints all leases.
    default void leases(LeaseLeasesResponse answer) {
        throw unsupported();
    }

    /// Prints the active alarms.
    default void alarms(AlarmResponse answer) {
        throw unsupported();
    }

    /// Prints a response that has only a header, such as that to a change of users.
    ///
    /// @param sentence describes the change
    /// @param header the header of the response
    /// @param answer the server's response
    default void acknowledged(String sentence, ResponseHeader header, Message answer) {
        throw unsupported();
    }

    /// Prints whether authentication is on.
    default void authStatus(AuthStatusResponse answer) {
        throw unsupported();
    }

    /// Prints all users.
    default void users(AuthUserListResponse answer) {
        throw unsupported();
    }

    /// Prints the roles of a user.
    default void user(String name, AuthUserGetResponse answer) {
        throw unsupported();
    }

    /// Prints all roles.
    default void roles(AuthRoleListResponse answer) {
        throw unsupported();
    }

    /// Prints the permissions of a role.
    default void role(String name, AuthRoleGetResponse answer) {
        throw unsupported();
    }

    /// Prints the result of a command that etcdctl does not have.
    default void list(Listing listing) {
        throw unsupported();
    }

    /// Prints some rows of such a result, which may be followed by others.
    default void listPart(Listing listing) {
        list(listing);
    }

    private CommandFailure unsupported() {
        return new CommandFailure(
                ExitCode.BAD_FEATURE, name() + " not supported as output format");
    }
}
