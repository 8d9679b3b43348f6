package kv.bench.watch;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.bench.frames.FrameSocket;

/// Connections with one watcher each, which receives no events. Used by one thread.
public final class IdleWatches implements AutoCloseable {

    private final List<FrameSocket> connections = new ArrayList<>();

    private IdleWatches() {
    }

    /// Opens connections, and waits on each until its watcher is created.
    public static IdleWatches open(String endpoint, SSLContext tls, int count) throws IOException {
        IdleWatches idle = new IdleWatches();
        try {
            for (int i = 0; i < count; i++) {
                FrameSocket connection = FrameSocket.connect(endpoint, tls);
                idle.connections.add(connection);
                connection.open(1, Listener.PATH);
                connection.send(1, Listener.request(ByteString.copyFromUtf8("idle/" + i)));
                awaitResponse(connection);
            }
            return idle;
        } catch (IOException | RuntimeException failure) {
            idle.close();
            throw failure;
        }
    }

    /// Fails with the reason if a stream has ended, or if a watcher was cancelled.
    public void requireOpen() throws IOException {
        for (FrameSocket connection : connections) {
            connection.send(1, Listener.request(ByteString.copyFromUtf8("idle")));
            awaitResponse(connection);
        }
    }

    private static void awaitResponse(FrameSocket connection) throws IOException {
        boolean[] created = new boolean[1];
        while (!created[0]) {
            connection.read((type, flags, _, body) -> created[0] |= isCreation(type, flags, body));
        }
    }

    private static boolean isCreation(int type, int flags, ByteBuffer body) throws IOException {
        Listener.requireOpen(type, flags);
        if (type != FrameSocket.DATA) {
            return false;
        }
        // So small a response comes in one frame.
        WatchResponse response = WatchResponse.parseFrom(body.position(Listener.PREFIX_BYTES));
        if (response.getCanceled()) {
            throw Listener.cancellation(response);
        }
        return response.getCreated();
    }

    /// Number of connections.
    public int count() {
        return connections.size();
    }

    @Override
    public void close() {
        connections.forEach(FrameSocket::close);
    }
}
