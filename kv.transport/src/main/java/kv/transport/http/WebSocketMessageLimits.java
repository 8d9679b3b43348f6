package kv.transport.http;

import java.util.function.BooleanSupplier;
import kv.transport.http.websocket.SocketConnection;

/// Applies the limits of a request to each message of a WebSocket.
///
/// @param allowed returns whether the client may still use the port
record WebSocketMessageLimits(RequestClock clock, RequestMemory memory, BooleanSupplier allowed)
        implements SocketConnection.Messages {

    @Override
    public boolean isAllowed() {
        return allowed.getAsBoolean();
    }

    @Override
    public void arrived() {
        clock.awaitMessage();
        memory.resetReadBytes();
    }

    @Override
    public boolean holds(long change) {
        return memory.hold(change);
    }

    @Override
    public boolean admits(int bytes, Runnable granted) {
        return memory.admits(bytes, granted);
    }

    @Override
    public void taken(int bytes) {
        memory.onDispatch(bytes);
        memory.scheduleRelease();
    }

    @Override
    public void answered() {
        memory.releaseTaken();
    }
}
