package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the shell does and says if servers refuse a call or do not respond.
@Timeout(60)
class FailedCallsTest {

    private final TestShell shell = new TestShell();

    @Test
    void aLoginThatTimesOutIsExplained() {
        shell.failure = new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
        assertEquals(2, shell.run("status --user root:secret"));
        shell.assertPrinted("There is no leader");
        assertEquals(1, shell.sentRequests.size());
    }

    @Test
    void aWrongPasswordIsAskedForOnlyOnce() {
        shell.failure = new KvException(ErrorCode.AUTH_FAILED);
        assertEquals(2, shell.run("put a 1 --user root"));
        assertEquals(List.of("Password: "), shell.questions);
        assertEquals(Optional.empty(), shell.session.connection().login());
    }

    @Test
    void aLostWriteIsNeitherRepeatedNorBlamedOnAllServers() {
        shell.failure = new KvException(StatusCode.UNAVAILABLE, "connection error: closed");
        assertEquals(1, shell.run("put a 1"));
        shell.assertPrinted("it may have been made");
        assertEquals(1, shell.sentRequests.stream().filter(PutRequest.class::isInstance).count());
    }

    @Test
    void everyCommandSaysWhatToDoIfNoServerResponds() {
        shell.failure =
                new KvException(StatusCode.UNAVAILABLE, "connection error: connection refused");
        assertEquals(1, shell.run("watch a; log a; du --history"));
        assertEquals(3,
                shell.printed().lines().filter(line -> line.contains("--endpoints")).count());
    }

    @Test
    void aConnectionThatFailsKeepsItsReason() {
        shell.failure = new KvException(StatusCode.UNAVAILABLE, "connection error: no route");
        assertEquals(1, shell.run("put a 1"));
        shell.assertPrinted("(no route): check the network");
        shell.failure = new KvException(StatusCode.UNAVAILABLE, "handshake failed: closed");
        assertEquals(1, shell.run("put a 1 --user root:secret --endpoints a:1"));
        shell.assertPrinted("cannot connect to a:1: handshake failed: closed");
    }

    @Test
    void foldersCanBeReadFromASurvivor() {
        assertEquals(0, shell.run("ls /f --consistency s; export /f/ --consistency s"));
        assertTrue(shell.sentRequests.stream()
                .allMatch(request -> ((RangeRequest) request).getSerializable()));
    }
}
