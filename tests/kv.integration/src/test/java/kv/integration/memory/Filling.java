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
import kv.harness.Rpc;

/// Stores keys of several shapes until the member refuses more. Used by one thread.
final class Filling {

    /// The lease of a quarter of the keys.
    static final long LARGE_LEASE = 1;
    /// A lease that is never revoked.
    static final long LASTING_LEASE = 2;
    static final int MAX_OPERATIONS = 128;
    /// Number of the keys `large/N`, which have values of [#MEGABYTE].
    static final int LARGE_VALUES = 128;
    static final int MEGABYTE = 1_000_000;

    private static final int LONG_KEYS = 4;
    private static final int TTL_S = 100_000;
    private static final int WRITERS = 8;
    private static final int HOT_KEYS = 1000;

    private final Rpc rpc;
    private final SplittableRandom random;
    private final int wideBytes;
    private final long maxBytes;
    private long sentBytes;
    private long number;

    /// @param wideBytes length of the longest random keys
    /// @param maxBytes total size of the requests after which the filler gives up
    Filling(Rpc rpc, long seed, int wideBytes, long maxBytes) {
        this.wideBytes = wideBytes;
        this.rpc = rpc;
        this.random = new SplittableRandom(seed);
        this.maxBytes = maxBytes;
    }

    /// Stores the leases and keys that the calls of [CostliestCalls] refer to.
    void prepare() {
        for (long lease : List.of(LARGE_LEASE, LASTING_LEASE)) {
            send(LeaseGrantRequest.newBuilder().setID(lease).setTTL(TTL_S).build());
        }
        for (int i = 0; i < LARGE_VALUES; i++) {
            send(PutRequest.newBuilder().setKey(text("large/" + i)).setValue(bytes(MEGABYTE))
                    .build());
        }
        ByteString shared = text("long/").concat(bytes(MEGABYTE));
        for (int i = 0; i < LONG_KEYS; i++) {
            send(PutRequest.newBuilder().setKey(shared.concat(bytes(8))).build());
        }
    }

    /// Writes until the member refuses more data.
    ///
    /// @param lease the lease that gets many keys
    /// @return the member's refusal
    Status untilRefused(long lease) {
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            while (sentBytes < maxBytes) {
                List<CompletableFuture<Status>> ends = new ArrayList<>();
                for (int i = 0; i < 2 * WRITERS; i++) {
                    Message request = next(lease);
                    sentBytes += request.getSerializedSize();
                    ends.add(CompletableFuture.supplyAsync(() -> attempt(request), writers));
                }
                List<Status> refusals = ends.stream().map(CompletableFuture::join)
                        .filter(end -> !end.isOk() && !Refusals.isBusy(end)).toList();
                if (!refusals.isEmpty()) {
                    return refusals.getFirst();
                }
            }
        }
        return Status.OK;
    }

    private Message next(long lease) {
        int firstHot = random.nextInt(HOT_KEYS);
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> puts(i -> put("leased/" + number++, 16).setLease(lease));
            case 4, 5, 6 -> puts(i -> put("numbered/%055d".formatted(number++), 0));
            case 7, 8, 9, 10 -> puts(i -> put("random/", 64));
            case 11, 12 -> puts(i -> put("wide/", random.nextInt(wideBytes) + 16));
            case 13, 14 -> puts(i -> put("hot/" + (firstHot + i), 0));
            default -> LeaseGrantRequest.newBuilder().setTTL(TTL_S).build();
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

    private Status attempt(Message request) {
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
