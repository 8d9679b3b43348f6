package kv.integration.deploy;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.harness.Await;
import kv.harness.RpcClient;

/// Puts a new key every 50 ms, at the ready members in rotation, like clients behind a service. It
/// does not wait for responses, so a gap between acknowledgements does not depend on the calls'
/// timeout.
final class SteadyWriter implements AutoCloseable {

    private static final long PERIOD_MS = 50;
    private static final long CALL_TIMEOUT_SECONDS = 20L * Await.TIMEOUT_FACTOR;

    private final ChannelCredentials credentials;
    private final Map<String, RpcClient> readyClients = new ConcurrentHashMap<>();
    private final List<RpcClient> clients = new CopyOnWriteArrayList<>();
    /// The value of `System.nanoTime()` at which each key's put was acknowledged.
    private final Map<String, Long> ackTimeNsByKey = new ConcurrentHashMap<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
    private volatile int sentCount;

    SteadyWriter(Path secret) throws IOException {
        credentials = TlsChannelCredentials.newBuilder()
                .trustManager(secret.resolve("ca.crt").toFile())
                .keyManager(secret.resolve("tls.crt").toFile(), secret.resolve("tls.key").toFile())
                .build();
    }

    /// Adds a member to those that receive writes. Thread-safe.
    void add(ContainerHost.Container member) {
        var client = new RpcClient(
                Grpc.newChannelBuilderForAddress(member.address(), 2379, credentials)
                        .overrideAuthority("kvd.default.svc").build(),
                CALL_TIMEOUT_SECONDS);
        clients.add(client);
        readyClients.put(member.host(), client);
    }

    /// Sends no further writes to a member.
    void remove(ContainerHost.Container member) {
        readyClients.remove(member.host());
    }

    void start() {
        scheduler.scheduleWithFixedDelay(this::send, 0, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private void send() {
        List<RpcClient> members = List.copyOf(readyClients.values());
        if (members.isEmpty()) {
            return;
        }
        RpcClient member = members.get(sentCount % members.size());
        String key = "key/" + sentCount++;
        calls.execute(() -> {
            try {
                member.unary("etcdserverpb.KV/Put",
                        PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build(),
                        PutResponse.getDefaultInstance());
                ackTimeNsByKey.put(key, System.nanoTime());
            } catch (StatusRuntimeException _) {
                // The put has failed, so the key may or may not be stored.
            }
        });
    }

    /// Sends no further writes, and waits for the responses.
    void stop() {
        scheduler.close();
        calls.close();
    }

    int sentCount() {
        return sentCount;
    }

    Set<String> acknowledgedKeys() {
        return ackTimeNsByKey.keySet();
    }

    /// The keys that were acknowledged before a value of [System#nanoTime()].
    Set<String> acknowledgedBefore(long time) {
        return ackTimeNsByKey.entrySet().stream().filter(write -> write.getValue() - time < 0)
                .map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /// The longest time without an acknowledged write, from a value of [System#nanoTime()] on.
    Duration longestGap(long from) {
        long before = from;
        long longest = 0;
        for (long time : ackTimeNsByKey.values().stream().sorted().toList()) {
            if (time > before) {
                longest = Math.max(longest, time - before);
                before = time;
            }
        }
        return Duration.ofNanos(longest);
    }

    /// The client of a member that was added.
    RpcClient client(ContainerHost.Container member) {
        return readyClients.get(member.host());
    }

    /// The keys that a member has.
    Set<String> keys(ContainerHost.Container member) {
        RangeRequest all = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key/"))
                .setRangeEnd(ByteString.copyFromUtf8("key0")).build();
        return client(member)
                .unary("etcdserverpb.KV/Range", all, RangeResponse.getDefaultInstance())
                .getKvsList().stream().map(pair -> pair.getKey().toStringUtf8())
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        scheduler.close();
        clients.forEach(RpcClient::close);
        calls.close();
    }
}
