package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.client.leases.LeaseSeconds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `put --ttl`, and the times of leases.
@Timeout(60)
class LeaseTimesTest {

    private final TestShell shell = new TestShell();

    @ParameterizedTest
    @CsvSource({"lease grant 90, 90", "lease grant 5m, 300", "lease grant 1h30m, 5400",
        "lease grant 1001ms, 2", "put a 1 --ttl 7, 7", "put a 1 --ttl 2h, 7200",
        "lock a --ttl 2m, 120"})
    void aTimeIsSecondsOrHasUnits(String command, long seconds) {
        shell.failure = new KvException(ErrorCode.PERMISSION_DENIED);
        shell.run(command);
        assertEquals(seconds, shell.sent(LeaseGrantRequest.class).getFirst().getTTL());
    }

    @Test
    void onlyThePutWithATimeGetsTheNewLease() {
        shell.responses.put(
                LeaseGrantRequest.class, LeaseGrantResponse.newBuilder().setID(42).build());
        assertEquals(0, shell.run("put a 1 --ttl 5m; put b 2"));
        assertEquals(List.of(42L, 0L),
                shell.sent(PutRequest.class).stream().map(PutRequest::getLease).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-5s", "soon", "5 --lease 1f", "5 --ignore-lease"})
    void aWrongTimeSendsNothing(String flags) {
        assertNotEquals(0, shell.run("put a 1 --ttl=" + flags));
        assertEquals(List.of(), shell.sentRequests);
    }

    @Test
    void aTransactionDoesNotDropTheTime(@TempDir Path folder) throws IOException {
        shell.run("txn < " + Files.writeString(folder.resolve("txn"), "\nput a 1 --ttl 5\n\n\n"));
        shell.assertPrinted("a transaction cannot grant a lease");
        assertEquals(List.of(), shell.sentRequests);
    }

    @Test
    void anyTextWithUnitsIsRefusedOrPositive() {
        var random = new Random(1);
        List<String> parts = List.of("0", "1", "9999999999", ".", "-", "h", "m", "s", "n", " ");
        for (int i = 0; i < 5_000; i++) {
            String text = random.ints(random.nextInt(6), 0, parts.size()).mapToObj(parts::get)
                    .collect(Collectors.joining()) + "s";
            assertTrue(LeaseSeconds.parse(text).orElse(1) > 0, text);
        }
    }
}
