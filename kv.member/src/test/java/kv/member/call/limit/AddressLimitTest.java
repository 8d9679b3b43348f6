package kv.member.call.limit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class AddressLimitTest implements Clock {
    private static final String BLOCKED = "[fe80::1%2]:41022";

    private final ClientLimits limits = new ClientLimits(this, null);
    private long nowNs;

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    @Test
    void aBlockedAddressMaySendAnyNumberOfRightPasswordsButFewWrongOnes() {
        limits.use(List.of(limits.allow(new Limit(
                new Subject(Subject.Kind.ADDRESS, "fe80:0:0:0:0:0:0:1"),
                OptionalLong.of(0), OptionalLong.empty()))));
        for (int i = 0; i < 100; i++) {
            limits.admitPassword(BLOCKED).run();
            limits.admitPassword("[fe80::2]:41022");
        }
        for (int i = 0; i < 10; i++) {
            limits.admitPassword(BLOCKED);
        }
        assertThrows(KvException.class, () -> limits.admitPassword(BLOCKED));
        nowNs += TimeUnit.MILLISECONDS.toNanos(500);
        assertDoesNotThrow(() -> limits.admitPassword(BLOCKED));
    }

    @Test
    void parsesAnAddressOnce() {
        assertSame(limits.host("[::1]"), limits.host("[::1]"));
    }
}
