package kv.bench.load;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import org.junit.jupiter.api.Test;

class LastingWatchTest {

    private ReplyStream<WatchResponse> responses;
    private final LastingWatch watch = LastingWatch.open(
            this::serve, List.of(WatchCreateRequest.getDefaultInstance()), _ -> { });

    @Test
    void anErrorAfterTheCreationIsReported() {
        responses.fail(new KvException(ErrorCode.NO_LEADER));
        assertFailsWith("no leader");
    }

    @Test
    void aCancellationIsReported() {
        responses.next(
                WatchResponse.newBuilder().setCanceled(true).setCancelReason("too many").build());
        assertFailsWith("too many");
    }

    @Test
    void anEndWithoutAnErrorIsReported() {
        responses.complete();
        assertFailsWith("has ended");
    }

    private void assertFailsWith(String text) {
        String message = assertThrows(RuntimeException.class, watch::requireOpen).getMessage();
        assertTrue(message.contains(text), message);
    }

    private RequestSink<WatchRequest> serve(CallContext call, ReplyStream<WatchResponse> reply) {
        responses = reply;
        return new RequestSink<>() {
            @Override
            public void next(WatchRequest request) {
                reply.next(WatchResponse.newBuilder().setCreated(true).build());
            }

            @Override
            public void halfClosed() {
                reply.complete();
            }
        };
    }
}
