package kv.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import kv.server.Kvd;
import kv.server.StartException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A refused first start leaves a data directory of etcd unchanged, whatever the reason.
@Timeout(120)
class RefusedTakeoverTest {

    private static final String ANY_PORT = "http://127.0.0.1:0";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        listen-metrics-urls | http://127.0.0.1:BUSY                       | already in use
        listen-admin-urls   | http://127.0.0.1:BUSY                       | listen
        auth-token          | jwt,sign-method=RS256,priv-key=/missing.pem | auth options
        storage-option      | unknown=1                                   | unknown
        """)
    void changesNothing(String flag, String value, String reason, @TempDir Path data)
            throws IOException {
        ToolFixtures.unpack("v3.7.1-full-kill9", data);
        Map<String, Integer> before = ToolFixtures.fileHashes(data);
        try (var busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Kvd.Builder server = server(data)
                    .flag(flag, value.replace("BUSY", Integer.toString(busy.getLocalPort())));
            StartException refusal =
                    assertThrows(StartException.class, () -> server.start().close());
            assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
        }
        assertEquals(before, ToolFixtures.fileHashes(data));
    }

    /// `kvd snapshot save` refuses a directory of etcd.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wal     | 0   | snapshot restore DIR/member/snap/db
        wal     | 600 | snapshot restore DIR/member/snap/db
        snap/db | 0   | restore a backup
        """)
    void advisesNoCommandForTheFilesOfKvd(String damaged, int keptBytes, String advice,
            @TempDir Path data) throws IOException {
        ToolFixtures.unpack("v3.4.23-joined-by-snapshot-clean", data);
        try (Stream<Path> files = Files.walk(data.resolve("member").resolve(damaged))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                byte[] kept = Arrays.copyOf(Files.readAllBytes(file), keptBytes);
                Files.delete(file);
                if (keptBytes > 0) {
                    Files.write(file, kept);
                }
            }
        }

        String refusal =
                assertThrows(StartException.class, () -> server(data).start().close()).getMessage();

        assertTrue(refusal.contains(advice), refusal);
        assertFalse(refusal.contains("snapshot save"), refusal);
    }

    private static Kvd.Builder server(Path data) {
        return Kvd.builder().flag("data-dir", data).flag("listen-client-urls", ANY_PORT)
                .flag("advertise-client-urls", ANY_PORT).flag("listen-peer-urls", ANY_PORT);
    }
}
