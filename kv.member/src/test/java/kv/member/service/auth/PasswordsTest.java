package kv.member.service.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.store.password.Bcrypt;
import org.junit.jupiter.api.Test;

class PasswordsTest {

    private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
    private final Passwords passwords =
            new Passwords(threads::add, new Random(1), Bcrypt.MIN_COST);
    private final List<Boolean> checked = new ArrayList<>();

    private void runThreads() {
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
    }

    private ByteString hash(String password) {
        List<String> hashes = new ArrayList<>();
        passwords.hash(password, hashes::add);
        assertEquals(List.of(), hashes, "hashed on the caller's thread");
        runThreads();
        return ByteString.copyFrom(Base64.getDecoder().decode(hashes.getFirst()));
    }

    private void check(String password, ByteString stored, Consumer<Boolean> told) {
        passwords.check(ByteString.copyFromUtf8(password), stored, told);
    }

    @Test
    void areCheckedOnOtherThreads() {
        ByteString stored = hash("pw");
        check("pw", stored, checked::add);
        check("other", stored, checked::add);
        assertEquals(List.of(), checked);
        runThreads();
        assertEquals(List.of(true, false), checked);
    }

    @Test
    void areRememberedUntilTheyChange() {
        ByteString stored = hash("pw");
        check("pw", stored, checked::add);
        runThreads();
        check("pw", stored, checked::add);
        assertEquals(List.of(true, true), checked);

        ByteString changed = hash("new");
        check("pw", changed, checked::add);
        check("wrong", stored, checked::add);
        runThreads();
        assertEquals(List.of(true, true, false, false), checked);
    }

    @Test
    void areLimitedToTheLengthThatBcryptUses() {
        KvException refusal = assertThrows(KvException.class,
                () -> passwords.hash("\u00e9".repeat(37), hash -> { }));
        assertEquals("bcrypt: password length exceeds 72 bytes", refusal.getMessage());
        assertTrue(threads.isEmpty());
    }

    @Test
    void countAsFarAsBcryptLooks() {
        ByteString stored = hash("x".repeat(Bcrypt.MAX_PASSWORD_BYTES));
        check("x".repeat(1_000_000), stored, checked::add);
        check("x".repeat(Bcrypt.MAX_PASSWORD_BYTES - 1), stored, checked::add);
        runThreads();
        assertEquals(List.of(true, false), checked);
    }

    @Test
    void areCheckedOnTheThreadsOfTheirCall() {
        ByteString stored = hash("pw");
        List<Runnable> ofCall = new ArrayList<>();
        passwords.check(ByteString.copyFromUtf8("pw"), stored, ofCall::add, checked::add);
        runThreads();
        assertEquals(List.of(), checked);

        ofCall.getFirst().run();
        assertEquals(List.of(true), checked);
    }
}
