package kv.transport.http;

import kv.transport.http.websocket.SocketConnection;

/// Applies the limits of a request to each message of a WebSocket.
record WebSocketMessageLimits(RequestClock clock, RequestMemory memory)
        implements SocketConnection.Messages {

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
