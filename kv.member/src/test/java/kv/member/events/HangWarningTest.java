package kv.member.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.member.log.LoggedLines;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HangWarningTest {

    private final LoggedLines log = new LoggedLines(HangWarning.class);
    private long call;
    private long nowS;
    private final HangWarning warning = new HangWarning(HangWarning.Subject.WAL, () -> call);

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void warnsWhileACallHangsAndThenEveryMinute() {
        pollFor(7, 5);
        assertEquals(List.of(), waits());
        pollFor(7, 1);
        assertEquals(List.of("5s"), waits());
        pollFor(7, 130);
        assertEquals(List.of("5s", "1m5s", "2m5s"), waits());
    }

    @Test
    void theNextHangCountsFromItsOwnStart() {
        pollFor(7, 6);
        pollFor(9, 6);
        assertEquals(List.of("5s", "5s"), waits());
    }

    @Test
    void isSilentWithoutCallsAndWithShortOnes() {
        pollFor(0, 100);
        for (int next = 1; next < 100; next++) {
            pollFor(next, 4);
        }
        assertEquals(List.of(), waits());
    }

    @Test
    void aPauseOfTheProcessIsNoHang() {
        pollFor(7, 1);
        nowS += 600;
        pollFor(7, 1);
        assertEquals(List.of(), waits());
    }

    private void pollFor(long current, int seconds) {
        call = current;
        for (int i = 0; i < seconds; i++) {
            warning.poll(TimeUnit.SECONDS.toNanos(nowS++));
        }
    }

    private List<String> waits() {
        return log.lines().stream()
                .map(line -> line.replaceAll(".*\"waited\":\"([^\"]*)\".*", "$1")).toList();
    }
}
