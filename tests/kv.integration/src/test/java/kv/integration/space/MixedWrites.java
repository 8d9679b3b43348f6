package kv.integration.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.harness.RpcClient;

/// Writes seeded data of several kinds to a server, and the same to a model.
final class MixedWrites {

    private static final int POOL_BYTES = 8 << 20;
    private static final int MAX_OPERATIONS = 128;
    private static final int MEGABYTE = 1 << 20;
    private static final long MISSING_LEASE_ID = 1;

    /// The kinds of data to write. Each kind has a separate key prefix.
    enum DataKind { RANDOM, JSON, LONG_KEYS, LEASED, LASTING_JSON, ZEROS }

    private final Random random;
    private final RpcClient server;
    private final KeyModel model;
    private final ByteString randomPool;
    private final ByteString jsonPool;
    private long leaseId;

    MixedWrites(Random random, RpcClient server, KeyModel model) {
        this.random = random;
        this.server = server;
        this.model = model;
        byte[] bytes = new byte[POOL_BYTES];
        random.nextBytes(bytes);
        randomPool = ByteString.copyFrom(bytes);
        var text = new StringBuilder();
        while (text.length() < POOL_BYTES / 8) {
            text.append("{\"name\":\"service-").append(random.nextInt(1_000))
                    .append("\",\"uid\":\"").append(Long.toHexString(random.nextLong()))
                    .append("\",\"namespace\":\"production\",\"enabled\":true,\"protocol\":\"TCP\"")
                    .append(",\"healthCheck\":{\"path\":\"/healthz\",\"intervalSeconds\":10}},");
        }
        jsonPool = ByteString.copyFromUtf8(text.toString());
    }

    /// Writes about `bytes` bytes of one kind. Value sizes lie on both sides of RocksDB's 4 KB
    /// threshold for large values.
    ///
    /// @param keys the number of different keys from which each put's key is drawn
    void write(DataKind kind, long bytes, int keys) {
        int valueBytes = switch (kind) {
            case RANDOM, JSON, LASTING_JSON -> 500 << random.nextInt(7);
            case ZEROS -> 32_000;
            case LONG_KEYS -> 3;
            case LEASED -> 200;
        };
        int keyBytes = kind == DataKind.LONG_KEYS ? 300 << random.nextInt(3) : 0;
        long rowBytes = valueBytes + keyBytes + 100;
        int perWrite = Math.clamp(Math.min(MEGABYTE, bytes / 4) / rowBytes, 1, MAX_OPERATIONS);
        long owner = kind == DataKind.LEASED ? lease() : 0;
        ByteString pool = switch (kind) {
            case JSON, LASTING_JSON -> jsonPool;
            case ZEROS -> ByteString.copyFrom(new byte[2 * valueBytes]);
            case RANDOM, LONG_KEYS, LEASED -> randomPool;
        };
        for (long done = 0; done < bytes; done += perWrite * rowBytes) {
            int first = random.nextInt(keys);
            put(perWrite, i -> PutRequest.newBuilder().setLease(owner)
                    .setKey(key(kind, (first + i) % Math.max(keys, perWrite), keyBytes))
                    .setValue(randomSlice(pool, valueBytes)).build());
        }
    }

    private static ByteString key(DataKind kind, int number, int tailBytes) {
        byte[] tail = new byte[tailBytes / 2];
        new Random(number).nextBytes(tail);
        return ByteString.copyFromUtf8("/" + kind + "/" + number + HexFormat.of().formatHex(tail));
    }

    private ByteString randomSlice(ByteString pool, int bytes) {
        int from = random.nextInt(pool.size() - bytes);
        return pool.substring(from, from + bytes);
    }

    private void put(int count, IntFunction<PutRequest> puts) {
        var txn = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(puts.apply(i)));
        }
        model.onRevision(send(txn).getHeader().getRevision());
        txn.getSuccessList().stream().map(RequestOp::getRequestPut).forEach(
                put -> model.put(put.getKey().toStringUtf8(), put.getValue(), put.getLease()));
    }

    private TxnResponse send(TxnRequest.Builder txn) {
        return server.unary("etcdserverpb.KV/Txn", txn.build(), TxnResponse.getDefaultInstance());
    }

    /// Sends a write that reaches the log and changes nothing: its comparison fails, or its lease
    /// does not exist.
    void writeWithoutEffect(int bytes) {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("/never"))
                .setValue(randomSlice(randomPool, bytes));
        if (random.nextBoolean()) {
            assertFalse(send(TxnRequest.newBuilder()
                    .addCompare(Compare.newBuilder().setKey(put.getKey()).setVersion(1))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put))).getSucceeded());
        } else {
            var txn = TxnRequest.newBuilder().addSuccess(
                    RequestOp.newBuilder().setRequestPut(put.setLease(MISSING_LEASE_ID)));
            assertEquals(Status.Code.NOT_FOUND, assertThrows(StatusRuntimeException.class,
                    () -> send(txn)).getStatus().getCode());
        }
    }

    /// Deletes all keys of a kind with one request; leased keys by revoking their lease.
    void delete(DataKind kind) {
        String from = "/" + kind + "/";
        String to = "/" + kind + "0";
        List<String> keys = new ArrayList<>(model.current().subMap(from, to).keySet());
        if (keys.isEmpty()) {
            return;
        }
        model.onRevision(kind == DataKind.LEASED ? revoke() : server.unary(
                "etcdserverpb.KV/DeleteRange", DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(from))
                        .setRangeEnd(ByteString.copyFromUtf8(to)).build(),
                DeleteRangeResponse.getDefaultInstance()).getHeader().getRevision());
        keys.forEach(model::delete);
    }

    private long lease() {
        if (leaseId == 0) {
            leaseId = server.unary("etcdserverpb.Lease/LeaseGrant",
                    LeaseGrantRequest.newBuilder().setTTL(86_400).build(),
                    LeaseGrantResponse.getDefaultInstance()).getID();
        }
        return leaseId;
    }

    private long revoke() {
        var request = LeaseRevokeRequest.newBuilder().setID(leaseId).build();
        leaseId = 0;
        return server.unary("etcdserverpb.Lease/LeaseRevoke", request,
                LeaseRevokeResponse.getDefaultInstance()).getHeader().getRevision();
    }
}
