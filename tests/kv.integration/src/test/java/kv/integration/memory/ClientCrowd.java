package kv.integration.memory;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import kv.harness.Await;

/// Clients of one member, each with its own connection. Used by one thread.
final class ClientCrowd implements AutoCloseable {

    /// How long clients delay reading the responses to slow calls, which the member must hold
    /// meanwhile.
    private static final long READ_DELAY_MS = 500;
    /// How long clients keep waiting for a slow call; checked each time a call has ended.
    private static final long SLOW_CALL_WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    /// gRPC's logger, which is silenced because it logs each frame that arrives after a
    /// cancellation.
    private static final Logger STREAM_LOG =
            Logger.getLogger("io.grpc.internal.AbstractClientStream");

    private final List<ManagedChannel> channels;

    /// @param clients the number of clients, in addition to client 0
    ClientCrowd(URI member, int clients) {
        STREAM_LOG.setLevel(Level.WARNING);
        channels = IntStream.rangeClosed(0, clients).mapToObj(client -> NettyChannelBuilder
                .forAddress(member.getHost(), member.getPort()).usePlaintext().build()).toList();
    }

    /// Sends the request of client 0, and waits for its end.
    Status callAlone(CallSpec row, String token) throws IOException {
        DiscardingCall call = new DiscardingCall(channels.getFirst(), row, 0, token);
        call.startReading();
        Await.until(row.method() + " ends", call.finalStatus()::isDone);
        return call.finalStatus().join();
    }

    /// Starts the calls of up to `clients` clients other than client 0. They read no responses yet.
    List<DiscardingCall> startCalls(CallSpec row, String token, int clients) {
        return IntStream.rangeClosed(1, Math.min(clients, channels.size() - 1))
                .mapToObj(client -> new DiscardingCall(channels.get(client), row, client, token))
                .toList();
    }

    /// Sends the requests of all clients except client 0 at once.
    ///
    /// @return the statuses of the calls that ended before their clients stopped waiting
    List<Status> callTogether(CallSpec row, String token) throws IOException {
        List<DiscardingCall> calls = startCalls(row, token, Integer.MAX_VALUE);
        Await.pause(row.slow() ? READ_DELAY_MS : 0);
        calls.forEach(DiscardingCall::startReading);
        long fromNs = System.nanoTime();
        try {
            for (int seen = 0; seen < calls.size(); seen = endedStatuses(calls).size()) {
                int before = seen;
                Await.until("more than " + seen + " calls of " + row.method() + " end",
                        () -> endedStatuses(calls).size() > before);
                if (row.slow() && System.nanoTime() - fromNs > SLOW_CALL_WAIT_NS) {
                    break;
                }
            }
            return endedStatuses(calls);
        } finally {
            calls.forEach(DiscardingCall::cancelCall);
        }
    }

    /// Connects again at once, after the member was down.
    void connectNow() {
        channels.forEach(ManagedChannel::enterIdle);
    }

    private static List<Status> endedStatuses(List<DiscardingCall> calls) {
        return calls.stream().map(DiscardingCall::finalStatus).filter(end -> end.isDone())
                .map(end -> end.join()).toList();
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
