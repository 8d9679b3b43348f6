package kv.shell.command.bulk;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.shell.line.TypedBytes;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;

/// Puts random keys like many concurrent clients that each wait for their response, and measures
/// latencies. One thread sends; responses arrive on the connection's thread.
final class PutLoad {

    private static final int RANDOM_BYTES = 10;

    private final Connection connection;
    private final RandomGenerator random;
    private final int clients;
    private final Semaphore idle;
    private final Map<String, Integer> failures = new TreeMap<>();
    private long answers;
    private double seconds;
    private double squares;
    private double slowest;

    /// The keys and values to put.
    ///
    /// @param prefix the prefix of all keys
    /// @param keyBytes length of the key after the prefix
    /// @param valueBytes length of each value
    record Pairs(String prefix, int keyBytes, int valueBytes) {

        PutRequest next(RandomGenerator random) {
            byte[] name = new byte[RANDOM_BYTES];
            random.nextBytes(name);
            return PutRequest.newBuilder()
                    .setKey(TypedBytes.of(prefix).concat(ByteString.copyFrom(name))
                            .concat(ByteString.copyFrom(new byte[keyBytes - RANDOM_BYTES])))
                    .setValue(ByteString.copyFrom(new byte[valueBytes])).build();
        }
    }

    /// The result of a load. Times are in seconds.
    ///
    /// @param perSecond number of responses per second
    /// @param slowest highest latency
    /// @param deviation standard deviation of the latency
    /// @param failures the errors, and how often each one has occurred
    record Result(double perSecond, double slowest, double deviation,
            Map<String, Integer> failures) { }

    /// @param clients maximum number of concurrent requests
    PutLoad(Connection connection, RandomGenerator random, int clients) {
        this.connection = connection;
        this.random = random;
        this.clients = clients;
        idle = new Semaphore(clients);
    }

    /// Puts keys until `more` returns false.
    ///
    /// @param maxPerSecond maximum number of requests per second; 0 for no limit
    /// @param more called before each request; returns false to stop
    Result run(Pairs pairs, int maxPerSecond, BooleanSupplier more) {
        long startNs = System.nanoTime();
        long pauseNs = maxPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / maxPerSecond;
        long nextNs = startNs;
        try {
            while (more.getAsBoolean()) {
                TimeUnit.NANOSECONDS.sleep(nextNs - System.nanoTime());
                idle.acquire();
                nextNs = Math.max(nextNs + pauseNs, System.nanoTime() - pauseNs);
                put(pairs.next(random));
            }
            idle.acquire(clients);
        } catch (InterruptedException e) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted");
        }
        return result((System.nanoTime() - startNs) / 1e9);
    }

    private void put(PutRequest request) {
        long startNs = System.nanoTime();
        ClientCall call = connection.signed(connection.timeout().longCall());
        connection.service(KvService.class).put(call, request,
                new Reply<PutResponse>() {
                    @Override
                    public void complete(PutResponse message) {
                        answered((System.nanoTime() - startNs) / 1e9);
                    }

                    @Override
                    public void fail(KvException refusal) {
                        failed(refusal.getMessage());
                    }
                });
    }

    private synchronized void answered(double duration) {
        answers++;
        seconds += duration;
        squares += duration * duration;
        slowest = Math.max(slowest, duration);
        idle.release();
    }

    private synchronized void failed(String error) {
        failures.merge(error, 1, Integer::sum);
        idle.release();
    }

    private synchronized Result result(double total) {
        double mean = answers == 0 ? 0 : seconds / answers;
        double variance = answers == 0 ? 0 : squares / answers - mean * mean;
        return new Result(answers / total, slowest, Math.sqrt(Math.max(variance, 0)),
                Map.copyOf(failures));
    }
}
