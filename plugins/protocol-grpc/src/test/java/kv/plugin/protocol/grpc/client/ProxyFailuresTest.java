package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import kv.api.ErrorCode;
import kv.api.StatusCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyFailuresTest {

    @ParameterizedTest
    @CsvSource({"etcdserverpb.KV/Range, UNAUTHENTICATED", "v3lockpb.Lock/Lock, UNKNOWN"})
    void anErrorHasTheStatusThatTheMemberGaveIt(String method, StatusCode expected) {
        Status received = Status.UNKNOWN.withDescription(ErrorCode.INVALID_AUTH_TOKEN.text());
        assertEquals(expected, Failures.ofMethod(method, received).status());
    }
}
