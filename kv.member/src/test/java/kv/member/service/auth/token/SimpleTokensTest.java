package kv.member.service.auth.token;

import static kv.member.service.auth.token.OneUser.HASH;
import static kv.member.service.auth.token.OneUser.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.spi.authentication.Identity;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.auth.AuthState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.Test;

class SimpleTokensTest {

    private static final long TTL_SECONDS = 300;
    private static final long RESTORED = 10;

    private final SetClock clock = new SetClock();
    private final SimpleTokens tokens = new SimpleTokens(
            TimeUnit.SECONDS.toNanos(TTL_SECONDS), clock, new Random(1), RESTORED);

    private String logIn(String user, long index) {
        String prefix = tokens.newPrefix();
        tokens.issue(prefix, index, user);
        return tokens.text(prefix, index, new Identity(user, 1), HASH);
    }

    private boolean valid(String token) {
        return tokens.find(token, at(7)).isPresent();
    }

    @Test
    void haveEtcdsForm() {
        String token = logIn("ann", 42);
        assertTrue(token.matches("[a-zA-Z]{16}\\.42"), token);
        assertEquals(42, tokens.madeBy(token));
        assertEquals(0, tokens.madeBy("anything"));
        assertEquals(0, tokens.madeBy("a.b"));
    }

    @Test
    void tellTheUserAtTheCurrentAuthRevision() {
        assertEquals(Optional.of(new Identity("ann", 7)), tokens.find(logIn("ann", 42), at(7)));
        assertEquals(Optional.empty(), tokens.find("gduttGdzlCWkQzho.42", at(7)));
    }

    @Test
    void areExtendedByUse() {
        String shown = logIn("ann", 11);
        String idle = logIn("ann", 12);
        clock.pass(TTL_SECONDS - 1);
        assertTrue(valid(shown));
        clock.pass(2);
        assertTrue(valid(shown));
        assertEquals(false, valid(idle));
        clock.pass(TTL_SECONDS - 1);
        logIn("bob", 13);
        assertTrue(valid(shown), "adding another one removes what has expired alone");
        clock.pass(TTL_SECONDS);
        assertEquals(false, valid(shown));
    }

    @Test
    void areRevokedWithTheirUser() {
        String ann = logIn("ann", 11);
        String bob = logIn("bob", 12);
        tokens.forget("ann", 2);
        assertEquals(false, valid(ann));
        assertTrue(valid(bob));
        tokens.forgetAll();
        assertEquals(false, valid(bob));
    }

    /// After a restart, old logins in the log are applied again. They must not create tokens.
    @Test
    void doNotComeBackAfterARestart() {
        assertEquals(false, valid(logIn("ann", RESTORED)));
        assertTrue(valid(logIn("ann", RESTORED + 1)));
    }

    @Test
    void areBoundedInNumber() {
        String first = logIn("ann", RESTORED + 1);
        String second = logIn("ann", RESTORED + 2);
        for (int i = 2; i < SimpleTokens.MAX_TOKENS; i++) {
            tokens.issue("p", RESTORED + 1 + i, "bob");
        }
        assertTrue(valid(first));
        tokens.issue("p", Long.MAX_VALUE, "bob");
        assertEquals(false, valid(first));
        assertTrue(valid(second));
    }

    @Test
    void areAcceptedWithTheNumberOfEveryVersionOfEtcd() {
        assertEquals(42, tokens.madeBy("p.41"));
        tokens.issue("p", 42, "ann");
        assertEquals(List.of("p.41", "p.42"),
                Stream.of("p.40", "p.41", "p.42", "p.43", "p").filter(this::valid).toList());
    }

    @Test
    void endIfASnapshotBringsAnotherPasswordOrLacksTheUser() {
        MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(),
                revision -> ResponseHeader.getDefaultInstance());
        WriteTxn txn = store.begin(1, 1);
        List<String> names = List.of("root", "ann", "bob");
        names.forEach(name -> txn.userEdits().addUser(
                AuthUserAddRequest.newBuilder().setName(name).setHashedPassword("b2xk").build()));
        txn.userEdits().grantRole("root", "root");
        txn.userEdits().enable();
        AuthState before = txn.users();
        List<String> issued = names.stream().map(name -> logIn(name, 42)).toList();
        txn.userEdits().deleteUser("bob");
        txn.userEdits().changePassword(AuthUserChangePasswordRequest.newBuilder()
                .setName("ann").setHashedPassword("bmV3").build());
        tokens.skipped(before, txn.users());
        assertEquals(List.of(true, false, false), issued.stream().map(this::valid).toList());
    }
}
