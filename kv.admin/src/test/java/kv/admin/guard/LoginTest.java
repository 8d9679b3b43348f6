package kv.admin.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import kv.api.ErrorCode;
import kv.api.KvException;
import org.junit.jupiter.api.Test;

class LoginTest {

    private static final long MINUTE_NS = Duration.ofMinutes(1).toNanos();

    private final Login login = new Login("old", "secret");

    private void failToRenew(ErrorCode error) {
        login.renew(0, password -> {
            throw new KvException(error);
        });
    }

    @Test
    void triesAgainAfterAnOutageButNotAtOnce() {
        failToRenew(ErrorCode.NO_LEADER);
        login.renew(1, password -> "too early");
        assertEquals("old", login.token());
        login.renew(MINUTE_NS, password -> "for " + password);
        assertEquals("for secret", login.token());
    }

    @Test
    void neverRepeatsARefusedPassword() {
        failToRenew(ErrorCode.AUTH_FAILED);
        login.renew(MINUTE_NS, password -> "new");
        assertEquals("old", login.token());
    }

    @Test
    void doesNotRenewTheTokenOfAnIssuer() {
        var typed = new Login("typed", "typed");
        typed.renew(0, password -> "new");
        assertEquals("typed", typed.token());
    }
}
