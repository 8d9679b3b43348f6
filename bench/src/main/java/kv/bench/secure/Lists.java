package kv.bench.secure;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.bench.frames.FrameSocket;
import kv.bench.load.ToleratedErrors;

/// Clients that list all keys in one response, and discard it while they read. Stateless.
public final class Lists {

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private Lists() {
    }

    /// Lists all keys with several clients at the same time.
    ///
    /// @return the bytes that each client has received
    public static List<Long> read(String endpoint, int clients) throws InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            List<Future<Long>> ends = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                ends.add(threads.submit(() -> read(endpoint)));
            }
            List<Long> sizes = new ArrayList<>();
            for (Future<Long> end : ends) {
                sizes.add(end.get());
            }
            return sizes;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot list the keys", e.getCause());
        }
    }

    /// @return the bytes of the response; 0 if the list has failed
    private static long read(String endpoint) {
        try (FrameSocket socket = FrameSocket.connect(endpoint, true)) {
            return read(socket, 1);
        } catch (IOException failure) {
            new ToleratedErrors("a list").report(failure.getMessage());
            return 0;
        }
    }

    /// Lists all keys.
    ///
    /// @param id the id of a new stream
    /// @return the bytes of the response; few if the server has refused the request
    private static long read(FrameSocket socket, int id) throws IOException {
        long[] bytes = new long[1];
        boolean[] ended = new boolean[1];
        socket.open(id, "/etcdserverpb.KV/Range");
        socket.send(id, RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build());
        socket.halfClose(id);
        while (!ended[0]) {
            socket.read((type, flags, stream, body) -> {
                bytes[0] += type == FrameSocket.DATA ? body.remaining() : 0;
                ended[0] |= stream == id && (type == FrameSocket.RESET
                        || type == FrameSocket.HEADERS && (flags & FrameSocket.END_STREAM) != 0);
            });
        }
        return bytes[0];
    }
}
