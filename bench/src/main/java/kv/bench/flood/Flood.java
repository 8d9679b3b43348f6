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

/// A client that keeps large ranges and large puts in flight, on one connection each, and repeats
/// those that fail. It does not decode the ranges: their garbage would stop the measured client,
/// which runs in the same process.
final class Flood implements AutoCloseable {

    private static final String RANGE = "/etcdserverpb.KV/Range";

    private final FrameSocket ranges;
    private final Clients puts;
    private final RangeRequest range;
    private final long startNs = System.nanoTime();
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder writtenBytes = new LongAdder();
    private final LongAdder refused = new LongAdder();
    /// The streams that have received data. Only the reading thread uses this field and the next.
    private final Set<Integer> answered = new HashSet<>();
    private int nextStream = 1;
    private volatile IOException broken;
    private volatile boolean closed;

    /// The requests of a flood.
    ///
    /// @param ranges number of concurrent ranges
    /// @param rangeKeys number of keys in a range
    /// @param puts number of concurrent puts
    /// @param putBytes length of their values
    record Size(int ranges, int rangeKeys, int puts, int putBytes) {

        /// The keys that must exist. The range leaves out the first, because the longer keys of
        /// other loads come right after it.
        KeySpace keys() {
            return new KeySpace(rangeKeys + 1, 32, 1024);
        }
    }

    /// What the server has done for a flood.
    ///
    /// @param readMegabytesPerS size of the responses to ranges
    /// @param writtenMegabytesPerS size of the values of acknowledged puts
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

    /// The averages since the start.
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
