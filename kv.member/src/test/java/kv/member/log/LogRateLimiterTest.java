package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogRateLimiterTest {

    private static final long SECOND_NS = 1_000_000_000;

    private final LogRateLimiter limiter = new LogRateLimiter();

    /// The number of log lines that are allowed for 50,000 slow requests within one second.
    private long lines(long second) {
        return LongStream.range(0, 50_000)
                .filter(request -> limiter.tryAcquire(second * SECOND_NS + request * 20_000))
                .count();
    }

    @Test
    void anOverloadGetsAHundredLinesAndThenOneASecond() {
        assertEquals(100, lines(-1));
        assertEquals(1, lines(0));
        assertEquals(100, lines(200));
    }
}
