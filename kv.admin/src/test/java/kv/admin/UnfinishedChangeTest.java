package kv.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AuthService;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.console.ConsoleOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Changes of 200 keys in a cluster that refuses the second transaction, or already the first.
@Timeout(60)
class UnfinishedChangeTest {

    private static final String COPY = "{\"prefix\":\"/a/\",\"to\":\"/b/\"}";
    private static final String REVERT = "{\"prefix\":\"/a/\",\"from\":2,\"to\":3}";
    private static final String FULL =
            "The space quota is used up. Reclaim the space on the page Overview."
                    + " kvd removes old history by itself with --auto-compaction-mode=space.";
    private static final int DELETED_AT = 3;

    private String cookie = "a=b";
    private volatile int writesLeft = 1;
    private volatile ErrorCode failure = ErrorCode.NO_SPACE;
    private final AdminConsole console = AdminConsole.start(ConsoleOptions.local(
            URI.create("http://127.0.0.1:0"), new AdminConsoleTest.FewServices(Services.none()
                    .with(AuthService.class, service(AuthService.class,
                            unused -> AuthStatusResponse.getDefaultInstance()))
                    .with(KvService.class, service(KvService.class, request ->
                            request instanceof TxnRequest txn ? txn(txn)
                                    : range((RangeRequest) request)))), () -> "", true));

    @AfterEach
    void close() {
        console.close();
    }

    @SuppressWarnings("unchecked")
    private static <S> S service(Class<S> type, Function<Object, MessageLite> respond) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    var reply = (Reply<MessageLite>) arguments[2];
                    try {
                        reply.complete(respond.apply(arguments[1]));
                    } catch (KvException refusal) {
                        reply.fail(refusal);
                    }
                    return null;
                }));
    }

    private static RangeResponse range(RangeRequest request) {
        RangeResponse.Builder found = RangeResponse.newBuilder();
        for (int i = 100; i < 300 && request.getRevision() != DELETED_AT; i++) {
            found.addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("/a/" + i))
                    .setModRevision(2));
        }
        return found.build();
    }

    private TxnResponse txn(TxnRequest request) {
        if (request.getSuccess(0).hasRequestPut()) {
            if (writesLeft == 0) {
                throw new KvException(failure);
            }
            writesLeft = writesLeft - 1;
        }
        TxnResponse.Builder answer = TxnResponse.newBuilder().setSucceeded(true)
                .setHeader(ResponseHeader.newBuilder().setRevision(DELETED_AT + 1));
        request.getSuccessList()
                .forEach(op -> answer.addResponses(ResponseOp.getDefaultInstance()));
        return answer.build();
    }

    private JsonObject post(String path, String body, String token) throws IOException {
        URI address = console.address();
        try (var socket = new Socket(address.getHost(), address.getPort())) {
            socket.getOutputStream().write(String.join("\r\n", "POST /api/v1/" + path + " HTTP/1.0",
                    "Host: localhost", "Confirmation: " + token, "Cookie: " + cookie,
                    "Content-Length: " + body.length(), "", body).getBytes(StandardCharsets.UTF_8));
            String answer =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            answer.lines().filter(line -> line.startsWith("Set-Cookie: ")).findFirst()
                    .ifPresent(line -> cookie = line.split("[ ;]")[1]);
            return JsonParser.parseString(answer.substring(answer.indexOf("\r\n\r\n")))
                    .getAsJsonObject();
        }
    }

    private String copy() throws IOException {
        return post("keys/copy", COPY, "").get("error").getAsString();
    }

    private String revert() throws IOException {
        String token = post("confirmations", "{\"call\":\"history/revert\",\"request\":" + REVERT
                + "}", "").get("token").getAsString();
        return post("history/revert", REVERT, token).get("error").getAsString();
    }

    @Test
    void aCopySaysHowFarItGot() throws IOException {
        assertEquals(FULL + " The copy stopped halfway. Keys: 128 new. To continue, copy again to"
                + " the same name.", copy());
        assertEquals(FULL, copy(), "nothing was done");
    }

    @Test
    void aRevertSaysHowFarItGot() throws IOException {
        assertEquals(FULL + " The revert stopped halfway. Keys: 128 restored. To continue, revert"
                + " again from revision 2 to 3.", revert());
        assertEquals(FULL, revert(), "nothing was done");
    }

    @Test
    void aChangeWithoutAnAnswerMayStillTakeEffect() throws IOException {
        writesLeft = 0;
        failure = ErrorCode.TIMEOUT;
        assertEquals("The cluster does not respond: request timed out. The change may still take"
                + " effect. Check that before you repeat it.", copy());
    }

    @Test
    void aRevertCannotContinueAfterACompaction() throws IOException {
        failure = ErrorCode.COMPACTED;
        assertEquals("A compaction has removed this revision. Choose a newer one. The revert"
                + " stopped halfway. Keys: 128 restored. Only a backup has the rest.", revert());
    }
}
