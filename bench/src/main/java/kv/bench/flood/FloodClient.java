package kv.bench.flood;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.bench.frames.FrameSocket;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.ToleratedErrors;

/// A client that floods a server with large ranges on one connection and large puts on another, and
/// repeats failed requests. It does not decode the range responses, because collecting that garbage
/// would pause the measured client, which runs in the same process.
final class FloodClient implements FrameSocket.FrameHandler, AutoCloseable {

    private static final String RANGE_PATH = "/etcdserverpb.KV/Range";

    private final FrameSocket rangeSocket;
    private final Clients putClient;
    private final RangeRequest rangeRequest;
    private final long startNs = System.nanoTime();
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder writtenBytes = new LongAdder();
    private final LongAdder failedCount = new LongAdder();
    private final ToleratedErrors errors = new ToleratedErrors("a request of the flood");
    private int nextStreamId = 1;
    private volatile IOException socketFailure;
    private volatile boolean closed;

    /// The number and size of the requests that a flood keeps in flight.
    ///
    /// @param concurrentRanges number of concurrent ranges
    /// @param keysPerRange number of keys in a range
    /// @param concurrentPuts number of concurrent puts
    /// @param putBytes size of the value of each put
    record Size(int concurrentRanges, int keysPerRange, int concurrentPuts, int putBytes) {

        /// The keys to write before the flood. The flood's range omits the first key, because the
        /// longer keys of other loads sort right after that key.
        KeySpace keys() {
            return new KeySpace(keysPerRange + 1, 32, 1024);
        }
    }

    /// The throughput and the failures of a flood.
    ///
    /// @param readMegabytesPerS throughput of the range responses
    /// @param writtenMegabytesPerS throughput of the values of acknowledged puts
    /// @param failedCount number of failed requests
    record Result(double readMegabytesPerS, double writtenMegabytesPerS, long failedCount) {
    }

    private FloodClient(String endpoint, Size size) throws IOException {
        rangeSocket = FrameSocket.connect(endpoint, true);
        putClient = Clients.connect(endpoint, 1);
        rangeRequest = RangeRequest.newBuilder().setKey(size.keys().key(1))
                .setRangeEnd(size.keys().key(size.keysPerRange() + 1)).build();
    }

    static FloodClient start(String endpoint, Size size) throws IOException {
        FloodClient flood = new FloodClient(endpoint, size);
        Thread.ofPlatform().daemon().name("flood")
                .start(() -> flood.runRangeLoop(size.concurrentRanges()));
        KeySpace values = new KeySpace(1, 32, size.putBytes());
        for (int i = 0; i < size.concurrentPuts(); i++) {
            flood.putRepeatedly(PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("flood/" + i))
                    .setValue(values.value(new SplittableRandom(i))).build());
        }
        return flood;
    }

    private void runRangeLoop(int concurrent) {
        try {
            for (int i = 0; i < concurrent; i++) {
                sendRange();
            }
            while (!closed) {
                rangeSocket.read(this);
            }
        } catch (IOException e) {
            socketFailure = e;
        }
    }

    private void sendRange() throws IOException {
        rangeSocket.open(nextStreamId, RANGE_PATH);
        rangeSocket.send(nextStreamId, rangeRequest);
        rangeSocket.halfClose(nextStreamId);
        nextStreamId += 2;
    }

    @Override
    public void frame(int type, int flags, int stream, ByteBuffer body) throws IOException {
        if (type == FrameSocket.DATA) {
            readBytes.add(body.remaining());
        } else if (type == FrameSocket.HEADERS && (flags & FrameSocket.END_STREAM) != 0) {
            sendRange();
        }
    }

    @Override
    public void onFailure(int stream, String error) throws IOException {
        countFailure(error);
        sendRange();
    }

    private void countFailure(String error) {
        if (!closed) {
            failedCount.increment();
            errors.report(error);
        }
    }

    private void putRepeatedly(PutRequest request) {
        if (closed) {
            return;
        }
        putClient.kv(0).put(ClientCall.unlimited(), request, new Reply<>() {
            @Override
            public void complete(PutResponse message) {
                writtenBytes.add(request.getValue().size());
                putRepeatedly(request);
            }

            @Override
            public void fail(KvException refusal) {
                countFailure(refusal.getMessage());
                putRepeatedly(request);
            }
        });
    }

    /// Returns the average throughput and the number of failures since the flood started.
    Result result() {
        if (socketFailure != null) {
            throw new UncheckedIOException("the flood broke off: " + socketFailure.getMessage(),
                    socketFailure);
        }
        double micros = (System.nanoTime() - startNs) / 1e3;
        return new Result(readBytes.sum() / micros, writtenBytes.sum() / micros, failedCount.sum());
    }

    @Override
    public void close() {
        closed = true;
        rangeSocket.close();
        putClient.close();
    }
}
