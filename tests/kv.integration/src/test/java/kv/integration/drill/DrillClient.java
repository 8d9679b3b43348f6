package kv.integration.drill;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.SnapshotResponse;

/// Sends requests to any member as any user, and logs in when that is needed. The type of a
/// request selects its method. Thread-safe.
final class DrillClient {

    static final String ROOT = "root";
    /// The time limit of a call. etcd loses a proposal when the leader changes.
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    private static final List<Status.Code> UNDECIDED_CODES = List.of(Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED, Status.Code.INTERNAL);
    private static final Pattern TRANSIENT_ERRORS =
            Pattern.compile("deadline exceeded|context canceled"
                    + "|proposal dropped|invalid auth token|revision of auth store is old");

    private final Map<String, String> passwords = new ConcurrentHashMap<>();
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    private volatile boolean authEnabled;

    /// Whether a call has failed without an answer to its request, so that it may have taken
    /// effect, and may succeed when it is repeated.
    static boolean isUndecided(StatusRuntimeException failure) {
        // gRPC reports UNKNOWN for a call on a connection that has just ended.
        return UNDECIDED_CODES.contains(failure.getStatus().getCode())
                || failure.getCause() instanceof ClosedChannelException
                || TRANSIENT_ERRORS.matcher(failure.getMessage()).find();
    }

    boolean authEnabled() {
        return authEnabled;
    }

    void authEnabled(boolean on) {
        authEnabled = on;
        forgetTokens();
    }

    /// Drops the cached tokens. In a new cluster, an old token names a future log index, for which
    /// a member would wait.
    void forgetTokens() {
        tokens.clear();
    }

    /// The password that was last acknowledged for each user that exists.
    Map<String, String> passwords() {
        return passwords;
    }

    /// Sends a request as root, and discards the response.
    void send(DrilledMember at, Message request) {
        call(at, ROOT, request, Empty.getDefaultInstance());
    }

    /// Sends a request as root, and returns the first response.
    <M extends Message> M call(DrilledMember at, Message request, M like) {
        return call(at, ROOT, request, like);
    }

    /// Calls as a user and returns the first response; of a stream, the others are not read.
    <M extends Message> M call(DrilledMember at, String user, Message request, M like) {
        try {
            return firstResponse(at, request, like, token(at, user));
        } catch (StatusRuntimeException failure) {
            if (!failure.getMessage().contains("invalid auth token")) {
                throw failure;
            }
            // A member that has restarted, or has received a snapshot, lacks older tokens.
            tokens.remove(user);
            return firstResponse(at, request, like, token(at, user));
        }
    }

    /// Logs in and returns the token.
    String login(DrilledMember at, String user, String password) {
        return firstResponse(at,
                AuthenticateRequest.newBuilder().setName(user).setPassword(password).build(),
                AuthenticateResponse.getDefaultInstance(), "").getToken();
    }

    /// Gets a new token for root from a voter. The token is also valid at learners, which serve no
    /// logins themselves.
    void renewToken(DrilledMember voter) {
        tokens.remove(ROOT);
        token(voter, ROOT);
    }

    /// Saves a snapshot of a member.
    void saveSnapshot(DrilledMember at, Path file) throws IOException {
        renewToken(at);
        Iterator<SnapshotResponse> parts = responses(at, SnapshotRequest.getDefaultInstance(),
                SnapshotResponse.getDefaultInstance(), token(at, ROOT));
        try (OutputStream out = Files.newOutputStream(file)) {
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(out);
            }
        }
    }

    private String token(DrilledMember at, String user) {
        String password = passwords.get(user);
        if (!authEnabled || password == null) {
            return "";
        }
        String token = tokens.get(user);
        if (token == null) {
            token = login(at, user, password);
            tokens.put(user, token);
        }
        return token;
    }

    private static <M extends Message> M firstResponse(DrilledMember at, Message request, M like,
            String token) {
        return responses(at, request, like, token).next();
    }

    private static <M extends Message> Iterator<M> responses(
            DrilledMember at, Message request, M like, String token) {
        Descriptor type = request.getDescriptorForType();
        MethodDescriptor method = type.getFile().getServices().stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(candidate -> candidate.getInputType() == type).findFirst().orElseThrow();
        at.process.rpc().connectNow();
        return at.process.rpc().serverStreaming(method.getService().getFullName() + "/"
                + method.getName(), request, like, token, CALL_TIMEOUT);
    }
}
