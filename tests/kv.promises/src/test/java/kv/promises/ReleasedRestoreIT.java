package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A restore that a released version has begun must be completed: the cluster raises its revision,
/// and gives `root` its password.
@Timeout(180)
class ReleasedRestoreIT {

    private static final String PENDING = "data/f3695d12/rocksdb-pending";
    private static final String RESTORED = "data/f3695d12/rocksdb-restored";

    /// The recorded data directories that this class tests, so that [ReleasedDataIT] can skip them.
    static final Set<String> DIRECTORIES = Set.of(PENDING, RESTORED);

    @TempDir
    private Path folder;

    @Test
    void theFirstLeaderTakesTheRevisionFromItsClock() throws IOException {
        long seconds =
                Duration.between(Instant.parse("2020-01-01T00:00:00Z"), Instant.now()).toSeconds();
        try (ProcessMember server = Released.start(PENDING, folder)) {
            assertTrue(server.revision() >= seconds * 100_000, "revision " + server.revision());
            assertHasKeys(PENDING, server);
        }
    }

    /// The member starts without its revocation list, so it must report the revocation as lost.
    @Test
    void aKilledMemberKeepsItsBumpAndRevocationAndSetsThePassword() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "root-password");
        try (ProcessMember server = Released.start(
                RESTORED, folder, "--root-password-file=" + password, "--bcrypt-cost=4")) {
            URI url = server.clientUrl();
            assertEquals(400, ReleasedFeaturesIT.statusOfKeyCall(url, "", "range", "k0001"));
            assertEquals(200, HttpRequests.post(url.resolve("/v3/auth/disable"),
                    ReleasedFeaturesIT.token(url, "root", "root-password"), Map.of()).statusCode());
            assertEquals(ServedState.recorded(RESTORED).revision(), server.revision());
            assertHasKeys(RESTORED, server);
            assertEquals(1, server.metric("kvd_tls_lost_revocations"));
        }
    }

    private static void assertHasKeys(String name, ProcessMember server) throws IOException {
        assertEquals(ServedState.recorded(name).kvs(),
                ServedState.keys(server.rpc()).stream().map(ServedState.Row::of).toList());
    }
}
