package kv.integration.incident;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.harness.Await;
import kv.harness.RpcClient;

/// A client that causes incidents, as the user `app`. Its calls wait while the cluster elects a
/// leader.
final class IncidentClient implements AutoCloseable {

    private static final int PUTS_PER_TXN = 100;
    private static final int READER_COUNT = 8;
    private static final int LARGE_BYTES = 512 << 10;
    private static final Set<Status.Code> RETRYABLE_CODES =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    private final RpcClient rpc;
    private final Random random = new Random(1);
    private final AtomicBoolean flooding = new AtomicBoolean();
    private final List<Thread> readers = new ArrayList<>();
    private String token = "";

    IncidentClient(RpcClient rpc) {
        this.rpc = rpc;
    }

    void logIn() throws IOException {
        token = call("Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName("app").setPassword("secret").build(),
                AuthenticateResponse.getDefaultInstance()).getToken();
    }

    /// Writes a large value that cannot be compressed.
    ///
    /// @return false if the cluster has no space
    boolean putLarge(String key) throws IOException {
        byte[] value = new byte[LARGE_BYTES];
        random.nextBytes(value);
        try {
            call("KV/Put", PutRequest.newBuilder().setKey(bytes(key))
                    .setValue(ByteString.copyFrom(value)).build(),
                    PutResponse.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException refusal) {
            if (refusal.getMessage().endsWith("database space exceeded")) {
                return false;
            }
            throw refusal;
        }
    }

    /// Writes keys into a folder, and deletes the folder.
    void fillAndDelete(String folder, int keys) throws IOException {
        for (int first = 0; first < keys; first += PUTS_PER_TXN) {
            var txn = TxnRequest.newBuilder();
            for (int key = first; key < Math.min(keys, first + PUTS_PER_TXN); key++) {
                txn.addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                        .setKey(bytes(folder + key)).setValue(bytes("value " + key))));
            }
            call("KV/Txn", txn.build(), TxnResponse.getDefaultInstance());
        }
        RangeRequest all = range(folder).build();
        call("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(all.getKey())
                .setRangeEnd(all.getRangeEnd()).build(), DeleteRangeResponse.getDefaultInstance());
    }

    long count(String folder) throws IOException {
        return call("KV/Range", range(folder).setCountOnly(true).build(),
                RangeResponse.getDefaultInstance()).getCount();
    }

    /// Keeps reading a folder of keys on several threads, until [#stopFlood()] is called.
    void flood(String folder) {
        flooding.set(true);
        for (int reader = 0; reader < READER_COUNT; reader++) {
            readers.add(Thread.startVirtualThread(() -> keepReading(folder)));
        }
    }

    private void keepReading(String folder) {
        while (flooding.get()) {
            if (!tryRead(folder)) {
                Await.pause(100);
            }
        }
    }

    private boolean tryRead(String folder) {
        try {
            callOnce("KV/Range", range(folder).build(), RangeResponse.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    /// Whether a limit refuses a read of a folder.
    boolean isLimited(String folder) throws IOException {
        try {
            call("KV/Range", range(folder).build(), RangeResponse.getDefaultInstance());
            return false;
        } catch (StatusRuntimeException refusal) {
            return refusal.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
        }
    }

    void stopFlood() throws IOException {
        flooding.set(false);
        Await.until("the flood ends", () -> readers.stream().noneMatch(Thread::isAlive));
    }

    private static RangeRequest.Builder range(String folder) {
        return RangeRequest.newBuilder().setKey(bytes(folder))
                .setRangeEnd(bytes(folder.replaceFirst("/$", "0")));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private <M extends Message> M call(String method, Message request, M like) throws IOException {
        List<M> response = new ArrayList<>();
        Await.until(method + " gets a response", () -> {
            try {
                return response.add(callOnce(method, request, like));
            } catch (StatusRuntimeException refusal) {
                if (RETRYABLE_CODES.contains(refusal.getStatus().getCode())
                        || refusal.getCause() instanceof ClosedChannelException) {
                    return false;
                }
                throw refusal;
            }
        });
        return response.getFirst();
    }

    private <M extends Message> M callOnce(String method, Message request, M like) {
        return rpc.serverStreaming(
                "etcdserverpb." + method, request, like, token, Duration.ofSeconds(30)).next();
    }

    @Override
    public void close() {
        flooding.set(false);
        rpc.close();
    }
}
