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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void aRefusedLoginPointsToWhitespace() {
        shell.failure = new KvException(ErrorCode.AUTH_FAILED);
        assertEquals(2, shell.run("put a 1 --user 'app:secret '"));
        shell.assertPrinted("The given password ends with a blank");
        assertEquals(2, shell.run("put a 1 --user root:secret"));
        shell.assertPrinted("blanks and empty lines in that file");
    }

    @Test
    void aWrongPasswordIsAskedForOnlyOnce() {
        shell.failure = new KvException(ErrorCode.AUTH_FAILED);
        assertEquals(2, shell.run("put a 1 --user root"));
        assertEquals(List.of("Password: "), shell.questions);
        assertEquals(Optional.empty(), shell.session.connection().login());
    }

    @ParameterizedTest
    @ValueSource(strings = {"closed", "connection refused", "connection timed out"})
    void aLostWriteIsNeitherRepeatedNorBlamedOnAllServers(String reason) {
        shell.failure = new KvException(StatusCode.UNAVAILABLE, "connection error: " + reason);
        assertEquals(1, shell.run("put a 1"));
        shell.assertPrinted("it may have been made");
        assertEquals(1, shell.sentRequests.stream().filter(PutRequest.class::isInstance).count());
    }

    @Test
    void aRefusalByKvdIsNotCalledALostConnection() {
        String refusal = "kvd: the cluster has no version yet";
        shell.failure = new KvException(StatusCode.UNAVAILABLE, refusal);
        assertEquals(1, shell.run("user add app:secret"));
        shell.assertPrinted("Error: " + refusal);
    }

    @Test
    void everyCommandSaysWhatToDoIfNoServerResponds() {
        shell.failure = KvException.neverSent("connection error: connection refused");
        assertEquals(1, shell.run("watch a; log a; du --history"));
        assertEquals(3,
                shell.printed().lines().filter(line -> line.contains("--endpoints")).count());
    }

    @Test
    void aConnectionThatFailsKeepsItsReason() {
        shell.failure = KvException.neverSent("connection error: no route");
        assertEquals(1, shell.run("put a 1"));
        shell.assertPrinted("(no route): check the network");
        shell.failure = KvException.neverSent("handshake failed: closed");
        assertEquals(1, shell.run("put a 1 --user root:secret --endpoints a:1"));
        shell.assertPrinted("cannot connect to a:1: handshake failed: closed");
    }

    @Test
    void aLackOfMemoryIsOneLineAndEndsOnlyTheCommand() {
        shell.responses.put(RangeRequest.class, new OutOfMemoryError("Java heap space"));
        assertEquals(1, shell.run("get a"));
        shell.assertPrinted("KVSH_JVM_OPTS");
        assertEquals(1, shell.printed().lines().count());
        assertEquals(0, shell.run("put a 1"));
    }

    @Test
    void foldersCanBeReadFromASurvivor() {
        assertEquals(0, shell.run("ls /f --consistency s; export /f/ --consistency s"));
        assertTrue(shell.sentRequests.stream()
                .allMatch(request -> ((RangeRequest) request).getSerializable()));
    }
}
