package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Test;

/// Compares responses with those of etcd 3.7.1 on the same path.
class HashKvHandlerTest {

    private final HashKvHandler handler =
            new HashKvHandler("b1ebf03127284217", hashing(), () -> false);

    /// Simulates a member at revision 218 that was compacted at revision 20.
    private static MaintenanceService hashing() {
        return (MaintenanceService) Proxy.newProxyInstance(
                MaintenanceService.class.getClassLoader(),
                new Class<?>[] {MaintenanceService.class},
                (proxy, method, arguments) -> {
                    assertEquals("hashKv", method.getName());
                    answer((HashKVRequest) arguments[1], reply(arguments[2]));
                    return null;
                });
    }

    @SuppressWarnings("unchecked") // the service's method says so
    private static Reply<HashKVResponse> reply(Object argument) {
        return (Reply<HashKVResponse>) argument;
    }

    private static void answer(HashKVRequest request, Reply<HashKVResponse> reply) {
        if (request.getRevision() > 218) {
            reply.fail(new KvException(ErrorCode.FUTURE_REVISION));
        } else {
            reply.complete(HashKVResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setRevision(218).setMemberId(7))
                    .setHash((int) 2394781188L).setCompactRevision(20)
                    .setHashRevision(218).build());
        }
    }

    private String ask(String method, String path, String cluster, String body) {
        var exchange =
                new TestExchange(method, path, body).withHeader("X-Etcd-Cluster-ID", cluster);
        handler.handle(exchange);
        return exchange.status() + " " + exchange.text();
    }

    private String get(String cluster, String body) {
        return ask("GET", "/members/hashkv", cluster, body);
    }

    @Test
    void respondsWithTheHash() {
        String hash = "200 {\"header\":{\"revision\":218},\"hash\":2394781188,"
                + "\"compact_revision\":20,\"hash_revision\":218}";

        assertEquals(hash, get("", "{\"revision\":0}"));
        assertEquals(hash, get("b1ebf03127284217", "{}"));
    }

    @Test
    void returnsTheSameErrorsAsEtcd() {
        assertEquals("400 mvcc: required revision is a future revision\n",
                get("", "{\"revision\":219}"));
        assertEquals("400 error unmarshalling request\n", get("", "{"));
        assertEquals("400 error unmarshalling request\n", get("", ""));
        assertEquals("400 error unmarshalling request\n", get("", "{\"revision\":\"x\"}"));
        assertEquals("412 cluster ID mismatch\n", get("1", "{\"revision\":0}"));
        assertEquals("400 bad path\n", ask("GET", "/members/hashkv/1", "", "{}"));
        assertEquals("405 Method Not Allowed\n", ask("POST", "/members/hashkv", "", "{}"));
    }
}
