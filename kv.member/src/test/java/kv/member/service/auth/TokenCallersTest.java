package kv.member.service.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.spi.authentication.Identity;
import kv.member.call.InternalCall;
import kv.member.call.TrackedCall;
import kv.member.loop.Clock;
import kv.member.service.auth.token.SimpleTokens;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.Test;

class TokenCallersTest {

    private static final CallContext CERTIFIED = certified(Map.of());

    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private final SimpleTokens tokens =
            new SimpleTokens(Long.MAX_VALUE / 2, Clock.SYSTEM, new Random(1), 0);
    private final TokenCallers callers = new TokenCallers(tokens, store::view, true);

    /// A call with ann's certificate.
    private static CallContext certified(Map<String, String> metadata) {
        CallContext plain = ClientCall.unlimited().with(metadata);
        return (CallContext) Proxy.newProxyInstance(CallContext.class.getClassLoader(),
                new Class<?>[] {CallContext.class}, (proxy, method, arguments) ->
                        method.getName().equals("commonName")
                                ? Optional.of("ann") : method.invoke(plain, arguments));
    }

    private static CallContext withToken(String token) {
        return certified(Map.of("token", token));
    }

    /// Applies the entry 5, which turns authentication on.
    private void enableUsers() {
        WriteTxn txn = store.begin(5, 1);
        txn.userEdits().addUser(AuthUserAddRequest.newBuilder().setName("root").build());
        txn.userEdits().grantRole("root", "root");
        txn.userEdits().enable();
        txn.end();
        store.publish();
    }

    @Test
    void credentialsAreIgnoredWhileAuthenticationIsOff() {
        assertEquals(Identity.NONE, callers.identify(withToken("x.9")));
        assertEquals(Identity.NONE, callers.memberIdentity());
        assertTrue(callers.knowsLogin(withToken("x.9")));
    }

    @Test
    void aCertificateCountsOnlyIfItIsAskedForAndBelongsToTheCaller() {
        enableUsers();
        assertEquals("ann", callers.identify(CERTIFIED).user());
        assertEquals(Identity.NONE,
                new TokenCallers(tokens, store::view, false).identify(CERTIFIED));
        assertEquals(Identity.NONE, callers.identify(certified(Map.of("grpcgateway-accept", "*"))));
        assertEquals(Identity.NONE, callers.identify(TrackedCall.of(CERTIFIED).anonymize()));
        assertThrows(KvException.class, () -> callers.identify(withToken("x.1")));
    }

    @Test
    void theMemberIsRootAtThePresentRevision() {
        enableUsers();
        assertEquals(new Identity("root", store.view().users().revision()),
                callers.identify(new InternalCall()));
    }

    @Test
    void aLoginIsKnownOnceTheEntryAfterItsNumberIsApplied() {
        enableUsers();
        assertTrue(callers.knowsLogin(withToken("x.4")));
        assertFalse(callers.knowsLogin(withToken("x.5")));
    }
}
