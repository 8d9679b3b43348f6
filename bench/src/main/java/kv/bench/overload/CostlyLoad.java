package kv.bench.overload;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.AuthService;
import kv.bench.contest.Measure;
import kv.bench.large.BulkLoad;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.pods.GrpcMethods;
import kv.bench.secure.Users;

/// The kinds of requests. Each costs the server far more than the generator.
enum CostlyLoad {
    SORTED("KV/Range"),
    LISTS("KV/Range"),
    COMPARES("KV/Txn"),
    PUTS("KV/Put"),
    LOGINS("Auth/Authenticate");

    private static final KeySpace STORED = new KeySpace(100_000, 16, 400);
    private static final int SCANNED_KEYS = 10_000;
    private static final int LISTED_KEYS = 5_000;
    private static final KeySpace LARGE = new KeySpace(100, 16, 100_000);
    private static final ByteString LARGE_VALUE = LARGE.value(new SplittableRandom(1));
    private static final ByteString OTHER = ByteString.copyFromUtf8("other");
    private static final int USERS = 32;
    private static final String PASSWORD = "p";
    /// As many as fit into the 72 bytes that bcrypt reads.
    private static final int PASSWORD_SPELLINGS = 36;

    private final String methodName;

    CostlyLoad(String methodName) {
        this.methodName = methodName;
    }

    MethodDescriptor<MessageLite, Integer> method() {
        return GrpcMethods.unparsed(methodName);
    }

    /// This load's row of the table whose name has this ending, such as `RATE`.
    Measure measure(String ending) {
        return Measure.valueOf("OVERLOAD_" + name() + "_" + ending);
    }

    /// Stores what the requests need.
    void prepare(Clients clients, Consumer<String> progress) {
        if (this == LOGINS) {
            for (int user = 0; user < USERS; user++) {
                clients.caller(user).start(AuthService.class, AuthService::userAdd,
                        AuthUserAddRequest.newBuilder().setName("user" + user)
                                .setPassword(PASSWORD).build()).await();
            }
            new Users(clients.first(AuthService.class)).enable();
        } else if (this != PUTS) {
            new BulkLoad(clients, progress).keys(STORED);
        }
    }

    MessageLite request(int number) {
        int first = new SplittableRandom(number).nextInt(STORED.keys() - SCANNED_KEYS);
        return switch (this) {
            case SORTED -> range(first, SCANNED_KEYS).setLimit(1)
                    .setSortTarget(RangeRequest.SortTarget.VALUE)
                    .setSortOrder(RangeRequest.SortOrder.DESCEND).build();
            case LISTS -> range(first, LISTED_KEYS).build();
            case COMPARES -> comparison(first);
            case PUTS -> PutRequest.newBuilder().setKey(LARGE.key(number % LARGE.keys()))
                    .setValue(LARGE_VALUE).build();
            case LOGINS -> login(number);
        };
    }

    private static RangeRequest.Builder range(int first, int keys) {
        return RangeRequest.newBuilder()
                .setKey(STORED.key(first)).setRangeEnd(STORED.key(first + keys));
    }

    private static TxnRequest comparison(int first) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(STORED.key(first)).setRangeEnd(STORED.key(first + SCANNED_KEYS))
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setResult(Compare.CompareResult.NOT_EQUAL).setValue(OTHER))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(OTHER).setValue(OTHER)))
                .build();
    }

    /// kvd does not hash a user's last correct password again, and adding a user for each login
    /// would take minutes. Bcrypt repeats a password with a zero byte in between, so `p` and
    /// `p\0p` are both correct, and a login with the next spelling costs as much as a first one.
    private static AuthenticateRequest login(int number) {
        return AuthenticateRequest.newBuilder().setName("user" + number % USERS)
                .setPassword(PASSWORD
                        + ("\0" + PASSWORD).repeat(number / USERS % PASSWORD_SPELLINGS))
                .build();
    }
}
