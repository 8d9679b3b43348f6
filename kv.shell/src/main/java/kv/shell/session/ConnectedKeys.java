package kv.shell.session;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.service.KvService;
import kv.client.history.ChangeSource;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// The keys behind a connection, for commands that make many calls. After Ctrl-C, the running call
/// and all later ones fail, so that the command ends. Used by the thread that runs the command.
public final class ConnectedKeys implements KeySpace, ChangeSource, AutoCloseable {

    private final Connection connection;
    private final Interrupt interrupt;
    private final boolean serializable;
    private final int maxResponseBytes;

    /// Handles Ctrl-C until it is closed.
    public ConnectedKeys(Connection connection) {
        this(connection, false);
    }

    /// @param serializable whether a member reads from its own state, which needs no quorum
    public ConnectedKeys(Connection connection, boolean serializable) {
        this(connection, serializable, new Interrupt(connection, connection::cancel),
                Integer.MAX_VALUE);
    }

    private ConnectedKeys(Connection connection, boolean serializable, Interrupt interrupt,
            int maxResponseBytes) {
        this.connection = connection;
        this.serializable = serializable;
        this.interrupt = interrupt;
        this.maxResponseBytes = maxResponseBytes;
    }

    /// The keys for a command that already handles Ctrl-C.
    public static KeySpace of(Connection connection, Interrupt interrupt) {
        return new ConnectedKeys(connection, false, interrupt, Integer.MAX_VALUE);
    }

    @Override
    public KeySpace withMaxResponseBytes(int bytes) {
        return new ConnectedKeys(connection, serializable, interrupt, bytes);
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

    @Override
    public Span changes(KeyRange range, long first, long last, Consumer<Event> events) {
        try {
            return connection.read(
                    false, caller -> ChangeSource.of(caller).changes(range, first, last, events));
        } catch (KvException refusal) {
            checkInterrupt();
            throw refusal;
        }
    }

    private <M extends MessageLite> M call(Connection.Method<KvService, M> method) {
        checkInterrupt();
        try {
            return connection.call(KvService.class, (service, call, reply) ->
                    method.start(service, call.withMaxResponseBytes(maxResponseBytes), reply));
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
