package kv.integration.memory;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.harness.RpcClient;

/// Stores keys of several shapes until the member refuses more. Used by one thread.
final class StoreFiller {

    /// The lease of a quarter of the keys.
    static final long LARGE_LEASE_ID = 1;
    /// A lease that is never revoked.
    static final long LASTING_LEASE_ID = 2;
    static final int MAX_OPERATIONS = 128;
    /// Number of the keys `large/N`, which have values of [#MEGABYTE].
    static final int LARGE_VALUE_COUNT = 128;
    static final int MEGABYTE = 1_000_000;

    private static final int LONG_KEY_COUNT = 4;
    private static final int TTL_SECONDS = 100_000;
    private static final int WRITER_COUNT = 8;
    private static final int HOT_KEY_COUNT = 1000;

    private final RpcClient rpc;
    private final SplittableRandom random;
    private final int maxRandomKeyBytes;
    private final long maxBytes;
    private long sentBytes;
    private long nextKeyNumber;

    /// @param maxRandomKeyBytes length of the longest random keys
    /// @param maxBytes total size of the requests after which the filler gives up
    StoreFiller(RpcClient rpc, long seed, int maxRandomKeyBytes, long maxBytes) {
        this.maxRandomKeyBytes = maxRandomKeyBytes;
        this.rpc = rpc;
        this.random = new SplittableRandom(seed);
        this.maxBytes = maxBytes;
    }

    /// Stores the leases and keys that the calls of [CostliestCalls] refer to.
    void prepare() {
        for (long lease : List.of(LARGE_LEASE_ID, LASTING_LEASE_ID)) {
            send(LeaseGrantRequest.newBuilder().setID(lease).setTTL(TTL_SECONDS).build());
        }
        for (int i = 0; i < LARGE_VALUE_COUNT; i++) {
            send(PutRequest.newBuilder().setKey(text("large/" + i)).setValue(bytes(MEGABYTE))
                    .build());
        }
        ByteString shared = text("long/").concat(bytes(MEGABYTE));
        for (int i = 0; i < LONG_KEY_COUNT; i++) {
            send(PutRequest.newBuilder().setKey(shared.concat(bytes(8))).build());
        }
    }

    /// Writes until the member refuses more data.
    ///
    /// @param lease the lease that gets many keys
    /// @return the member's refusal
    Status fillUntilRefused(long lease) {
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITER_COUNT)) {
            while (sentBytes < maxBytes) {
                List<CompletableFuture<Status>> ends = new ArrayList<>();
                for (int i = 0; i < 2 * WRITER_COUNT; i++) {
                    Message request = next(lease);
                    sentBytes += request.getSerializedSize();
                    ends.add(CompletableFuture.supplyAsync(() -> trySend(request), writers));
                }
                List<Status> refusals = ends.stream().map(CompletableFuture::join)
                        .filter(end -> !end.isOk() && !OverloadErrors.isBusy(end)).toList();
                if (!refusals.isEmpty()) {
                    return refusals.getFirst();
                }
            }
        }
        return Status.OK;
    }

    /// Fills the room that [#fillUntilRefused] leaves, because the member counts its large and
    /// concurrent writes generously.
    ///
    /// @return the member's refusal
    Status fillRemainder() {
        Status end = Status.OK;
        while (end.isOk()) {
            end = trySend(puts(i -> put("random/", 512)));
        }
        return end;
    }

    private Message next(long lease) {
        int firstHot = random.nextInt(HOT_KEY_COUNT);
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> puts(i -> put("leased/" + nextKeyNumber++, 16).setLease(lease));
            case 4, 5, 6 -> puts(i -> put("numbered/%055d".formatted(nextKeyNumber++), 0));
            case 7, 8, 9, 10 -> puts(i -> put("random/", 64));
            case 11, 12 -> puts(i -> put("wide/", random.nextInt(maxRandomKeyBytes) + 16));
            case 13, 14 -> puts(i -> put("hot/" + (firstHot + i), 0));
            default -> LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
        };
    }

    private PutRequest.Builder put(String prefix, int randomBytes) {
        return PutRequest.newBuilder().setKey(text(prefix).concat(bytes(randomBytes)))
                .setValue(bytes(8));
    }

    private static TxnRequest puts(IntFunction<PutRequest.Builder> put) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < MAX_OPERATIONS; i++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put.apply(i)));
        }
        return txn.build();
    }

    private Status trySend(Message request) {
        try {
            send(request);
            return Status.OK;
        } catch (StatusRuntimeException refused) {
            return refused.getStatus();
        }
    }

    private void send(Message request) {
        String method = switch (request) {
            case PutRequest _ -> "KV/Put";
            case TxnRequest _ -> "KV/Txn";
            default -> "Lease/LeaseGrant";
        };
        rpc.unary("etcdserverpb." + method, request, Empty.getDefaultInstance());
    }

    private ByteString bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
