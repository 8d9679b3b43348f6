package kv.integration.sick;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;

/// A client of one member. It writes, holds a lease, and has a watch that requires a leader. It
/// repeats no write and does not open its watch again. Its calls run on threads of their own; only
/// one thread may call its methods.
final class TrialClient implements AutoCloseable {

    static final String PREFIX = "client/";

    private static final long WRITE_EVERY_MS = 250;
    private static final long RENEW_EVERY_MS = 2_000;
    private static final long LEASE_TTL_SECONDS = 10;
    /// The deadline of a call, longer than the 7 seconds after which a member gives up a write.
    private static final long DEADLINE_SECONDS = 10;

    private final String name;
    private final RpcClient rpc;
    private final RpcClient leaderRequiringRpc;
    private final Map<String, Long> ackTimeNsByKey = new ConcurrentHashMap<>();
    private final Set<Long> termsWithLeader = ConcurrentHashMap.newKeySet();
    private final AtomicInteger startedWriteCount = new AtomicInteger();
    private final AtomicInteger failedWriteCount = new AtomicInteger();
    private final PrefixWatch watch;
    private volatile boolean writing = true;
    private volatile boolean open = true;

    /// Opens the watch and takes the lease.
    TrialClient(ProcessMember member) throws IOException {
        name = member.name();
        URI url = member.clientUrl();
        rpc = new RpcClient(url, DEADLINE_SECONDS);
        var headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        leaderRequiringRpc = new RpcClient(NettyChannelBuilder
                .forAddress(url.getHost(), url.getPort()).usePlaintext()
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers)).build(),
                DEADLINE_SECONDS);
        watch = new PrefixWatch(leaderRequiringRpc, PREFIX);
        long lease = rpc.unary("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL_SECONDS).build(),
                LeaseGrantResponse.getDefaultInstance()).getID();
        rpc.unary("etcdserverpb.KV/Put", PutRequest.newBuilder().setLease(lease)
                .setKey(ByteString.copyFromUtf8(leasedKey())).build(),
                PutResponse.getDefaultInstance());
        Thread.startVirtualThread(() -> {
            while (open) {
                Thread.startVirtualThread(() -> renew(lease));
                Await.pause(RENEW_EVERY_MS);
            }
        });
    }

    /// The number of writes that one client starts in the given time.
    static long writeCountIn(Duration time) {
        return time.toMillis() / WRITE_EVERY_MS;
    }

    /// The key that exists as long as the lease.
    String leasedKey() {
        return PREFIX + name + "/lease";
    }

    private void renew(long lease) {
        try {
            rpc.serverStreaming("etcdserverpb.Lease/LeaseKeepAlive",
                    LeaseKeepAliveRequest.newBuilder().setID(lease).build(),
                    LeaseKeepAliveResponse.getDefaultInstance(), "",
                    Duration.ofSeconds(DEADLINE_SECONDS)).forEachRemaining(_ -> { });
        } catch (StatusRuntimeException _) {
            // A failed renewal is ignored; only the loss of the lease counts as a cost.
        }
    }

    void beginWriting() {
        Thread.startVirtualThread(() -> {
            while (writing) {
                String key = PREFIX + name + "/" + startedWriteCount.incrementAndGet();
                Thread.startVirtualThread(() -> write(key));
                Thread.startVirtualThread(this::recordTerm);
                Await.pause(WRITE_EVERY_MS);
            }
        });
    }

    private void write(String key) {
        try {
            rpc.put(key, key);
            ackTimeNsByKey.put(key, System.nanoTime());
        } catch (StatusRuntimeException _) {
            failedWriteCount.incrementAndGet();
        }
    }

    private void recordTerm() {
        try {
            StatusResponse status = rpc.unary("etcdserverpb.Maintenance/Status",
                    StatusRequest.getDefaultInstance(), StatusResponse.getDefaultInstance());
            if (status.getLeader() != 0) {
                termsWithLeader.add(status.getRaftTerm());
            }
        } catch (StatusRuntimeException _) {
            // The next request, or another client, sees the term.
        }
    }

    void stopWriting() {
        writing = false;
    }

    void awaitWrites() throws IOException {
        Await.until("the writes at " + name + " have ended",
                () -> ackTimeNsByKey.size() + failedWriteCount.get() == startedWriteCount.get());
    }

    Set<String> acknowledgedKeys() {
        return Set.copyOf(ackTimeNsByKey.keySet());
    }

    int failedWriteCount() {
        return failedWriteCount.get();
    }

    Set<Long> termsWithLeader() {
        return Set.copyOf(termsWithLeader);
    }

    PrefixWatch watch() {
        return watch;
    }

    /// The longest time without an acknowledged write between two values of `System.nanoTime`.
    Duration longestPause(long from, long to) {
        List<Long> times = new ArrayList<>(List.of(from, to));
        ackTimeNsByKey.values().stream().filter(time -> time < to).forEach(times::add);
        times.sort(null);
        long longest = 0;
        for (int i = 1; i < times.size(); i++) {
            longest = Math.max(longest, times.get(i) - times.get(i - 1));
        }
        return Duration.ofNanos(longest);
    }

    @Override
    public void close() {
        writing = false;
        open = false;
        rpc.close();
        leaderRequiringRpc.close();
    }
}
