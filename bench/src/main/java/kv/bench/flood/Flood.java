package kv.bench.flood;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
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

/// A client that floods a server with large ranges on one connection and large puts on another, and
/// repeats failed requests. It does not decode the range responses, because collecting that garbage
/// would pause the measured client, which runs in the same process.
final class Flood implements AutoCloseable {

    private static final String RANGE = "/etcdserverpb.KV/Range";

    private final FrameSocket ranges;
    private final Clients puts;
    private final RangeRequest range;
    private final long startNs = System.nanoTime();
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder writtenBytes = new LongAdder();
    private final LongAdder refused = new LongAdder();
    /// The ids of the range streams that have received data. Only the reading thread uses this set
    /// and `nextStreamId`.
    private final Set<Integer> answered = new HashSet<>();
    private int nextStream = 1;
    private volatile IOException broken;
    private volatile boolean closed;

    /// The number and size of the requests that a flood keeps in flight.
    ///
    /// @param ranges number of concurrent ranges
    /// @param rangeKeys number of keys in a range
    /// @param puts number of concurrent puts
    /// @param putBytes size of the value of each put
    record Size(int ranges, int rangeKeys, int puts, int putBytes) {

        /// The keys to write before the flood. The flood's range omits the first key, because the
        /// longer keys of other loads sort right after that key.
        KeySpace keys() {
            return new KeySpace(rangeKeys + 1, 32, 1024);
        }
    }

    /// The throughput and the failures of a flood.
    ///
    /// @param readMegabytesPerS throughput of the range responses
    /// @param writtenMegabytesPerS throughput of the values of acknowledged puts
    /// @param refused number of failed requests
    record Result(double readMegabytesPerS, double writtenMegabytesPerS, long refused) {
    }

    private Flood(String endpoint, Size size) throws IOException {
        ranges = FrameSocket.connect(endpoint, true);
        puts = Clients.connect(endpoint, 1);
        range = RangeRequest.newBuilder().setKey(size.keys().key(1))
                .setRangeEnd(size.keys().key(size.rangeKeys() + 1)).build();
    }

    static Flood start(String endpoint, Size size) throws IOException {
        Flood flood = new Flood(endpoint, size);
        Thread.ofPlatform().daemon().name("flood").start(() -> flood.read(size.ranges()));
        KeySpace values = new KeySpace(1, 32, size.putBytes());
        for (int i = 0; i < size.puts(); i++) {
            flood.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("flood/" + i))
                    .setValue(values.value(new SplittableRandom(i))).build());
        }
        return flood;
    }

    private void read(int concurrent) {
        try {
            for (int i = 0; i < concurrent; i++) {
                range();
            }
            while (!closed) {
                ranges.read(this::frame);
            }
        } catch (IOException e) {
            broken = e;
        }
    }

    private void range() throws IOException {
        ranges.open(nextStream, RANGE);
        ranges.send(nextStream, range);
        ranges.halfClose(nextStream);
        nextStream += 2;
    }

    private void frame(int type, int flags, int stream, ByteBuffer body) throws IOException {
        if (type == FrameSocket.DATA) {
            readBytes.add(body.remaining());
            answered.add(stream);
        } else if (type == FrameSocket.HEADERS && (flags & FrameSocket.END_STREAM) != 0) {
            refused.add(answered.remove(stream) ? 0 : 1);
            range();
        } else if (type == FrameSocket.RESET && answered.remove(stream)) {
            refused.increment();
            range();
        }
    }

    private void put(PutRequest request) {
        if (closed) {
            return;
        }
        puts.kv(0).put(ClientCall.unlimited(), request, new Reply<>() {
            @Override
            public void complete(PutResponse message) {
                writtenBytes.add(request.getValue().size());
                put(request);
            }

            @Override
            public void fail(KvException refusal) {
                refused.increment();
                put(request);
            }
        });
    }

    /// Returns the average throughput and the number of failures since the flood started.
    Result result() {
        if (broken != null) {
            throw new UncheckedIOException("the flood broke off: " + broken.getMessage(), broken);
        }
        double micros = (System.nanoTime() - startNs) / 1e3;
        return new Result(readBytes.sum() / micros, writtenBytes.sum() / micros, refused.sum());
    }

    @Override
    public void close() {
        closed = true;
        ranges.close();
        puts.close();
    }
}
