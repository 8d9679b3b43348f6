package kv.shell.session;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.client.keys.KeySpace;

/// The keys behind a connection, for commands that make many calls. After Ctrl-C, the running call
/// and all later ones fail, so that the command ends. Used by the thread that runs the command.
public final class ConnectedKeys implements KeySpace, AutoCloseable {

    private final Connection connection;
    private final Interrupt interrupt;
    private final boolean serializable;

    /// Handles Ctrl-C until it is closed.
    public ConnectedKeys(Connection connection) {
        this(connection, false);
    }

    /// @param serializable whether a member reads from its own state, which needs no quorum
    public ConnectedKeys(Connection connection, boolean serializable) {
        this.connection = connection;
        this.serializable = serializable;
        interrupt = new Interrupt(connection, connection::cancel);
    }

    @Override
    public RangeResponse range(RangeRequest request) {
        RangeRequest read =
                serializable ? request.toBuilder().setSerializable(true).build() : request;
        return call((service, call, reply) -> service.range(call, read, reply));
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        return call((service, call, reply) -> service.txn(call, request, reply));
    }

    private <M extends MessageLite> M call(Connection.Method<KvService, M> method) {
        checkInterrupt();
        try {
            return connection.call(KvService.class, method);
        } catch (KvException refusal) {
            checkInterrupt();
            throw refusal;
        }
    }

    /// Ends the command if the user has pressed Ctrl-C.
    ///
    /// @throws CommandFailure if so
    public void checkInterrupt() {
        if (interrupt.pressed()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "canceled");
        }
    }

    @Override
    public void close() {
        interrupt.close();
    }
}
