package kv.admin.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimeLimitsTest {

    private long nowNs;
    private final LockOut lockOut = new LockOut(() -> nowNs);
    private final Queue<Runnable> timerTasks = new ArrayDeque<>();
    private final Sessions sessions = new Sessions(() -> nowNs, timerTasks::add);

    private void pass(long seconds) {
        nowNs += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void theWaitAfterWrongPasswordsDoublesUpToALimit() {
        IntStream.range(0, 4).forEach(unused -> assertEquals(0, lockOut.attempt("a", "here")));
        for (int wait : List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900)) {
            pass(900);
            assertEquals(0, lockOut.attempt("a", "here"));
            assertEquals(wait, lockOut.attempt("a", "here"));
        }
        assertEquals(0, lockOut.attempt("a", "there"));
        lockOut.succeed("b", "here");
        assertEquals(900, lockOut.attempt("a", "here"));
        lockOut.succeed("a", "here");
        assertEquals(0, lockOut.attempt("a", "here"));
    }

    @Test
    void anAddressThatTriesManyNamesWaitsToo() {
        IntStream.range(0, 25).forEach(i -> assertEquals(0, lockOut.attempt("u" + i, "here")));
        assertEquals(1, lockOut.attempt("another", "here"));
    }

    @Test
    void aLoginTakesBackOnlyTheFailuresOfItsUser() {
        for (int i = 0; i < 24; i++) {
            assertEquals(0, lockOut.attempt("ann", "here"));
            lockOut.succeed("ann", "here");
            assertEquals(0, lockOut.attempt("u" + i, "here"));
        }
        assertEquals(0, lockOut.attempt("the 25th", "here"));
        assertEquals(1, lockOut.attempt("another", "here"));
        pass(86_401);
        assertEquals(0, lockOut.attempt("another", "here"));
        assertEquals(0, lockOut.attempt("another", "here"));
    }

    @Test
    void anIdleSessionIsDroppedWithItsPasswordWithoutAnyRequest() {
        String id = sessions.start("a", new Login("token", "secret")).id();
        sessions.start("b", new Login("token", "secret"));
        for (int minute = 0; minute < 31; minute++) {
            pass(60);
            timerTasks.remove().run();
        }
        assertTrue(timerTasks.isEmpty());
        nowNs = 0; // a session that was still stored would be valid again
        assertEquals(Optional.empty(), sessions.find(id));
    }

    @Test
    void aSessionEndsWhenIdleOrOld() {
        String idle = sessions.start("a", new Login("token", "secret")).id();
        String used = sessions.start("a", new Login("token", "secret")).id();
        for (int halfHour = 0; halfHour < 24; halfHour++) {
            pass(1800);
            assertTrue(sessions.find(used).isPresent());
        }
        assertEquals(Optional.empty(), sessions.find(idle));
        pass(1);
        assertEquals(Optional.empty(), sessions.find(used));
    }

    @Test
    void aConfirmationLastsTwoMinutes() {
        var tokens = new OneTimeTokens(() -> nowNs);
        Session session = sessions.start("", Login.none());
        String early = tokens.issue(session, "request", "3");
        String late = tokens.issue(session, "request", "3");
        pass(120);
        assertEquals(Optional.of("3"), tokens.redeem(early, session, "request"));
        pass(1);
        assertEquals(Optional.empty(), tokens.redeem(late, session, "request"));
    }

    @Test
    void guestsDoNotEndTheSessionOfAUser() {
        String user = sessions.start("a", new Login("token", "secret")).id();
        String guest = sessions.start("", Login.none()).id();
        for (int i = 0; i < 1000; i++) {
            sessions.start("", Login.none());
        }
        assertTrue(sessions.find(user).isPresent());
        assertEquals(Optional.empty(), sessions.find(guest));
    }
}
