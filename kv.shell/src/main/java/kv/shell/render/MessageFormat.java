package kv.shell.render;

import com.google.protobuf.Message;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnResponse;

/// A format that writes every response message in the same way.
abstract class MessageFormat implements Format {

    /// Writes a message in this format.
    abstract void write(Message answer);

    @Override
    public final void put(PutResponse answer) {
        write(answer);
    }

    @Override
    public final void range(RangeResponse answer) {
        write(answer);
    }

    @Override
    public final void delete(DeleteRangeResponse answer) {
        write(answer);
    }

    @Override
    public final void txn(TxnResponse answer) {
        write(answer);
    }

    @Override
    public final void alarms(AlarmResponse answer) {
        write(answer);
    }

    @Override
    public final void acknowledged(String sentence, ResponseHeader header, Message answer) {
        write(answer);
    }

    @Override
    public final void authStatus(AuthStatusResponse answer) {
        write(answer);
    }

    @Override
    public final void users(AuthUserListResponse answer) {
        write(answer);
    }

    @Override
    public final void user(String name, AuthUserGetResponse answer) {
        write(answer);
    }

    @Override
    public final void roles(AuthRoleListResponse answer) {
        write(answer);
    }

    @Override
    public final void role(String name, AuthRoleGetResponse answer) {
        write(answer);
    }
}
