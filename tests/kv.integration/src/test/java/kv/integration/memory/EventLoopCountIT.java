package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The number of event loops of a member that sees 64 processors.
class EventLoopCountIT {

    private static final Pattern LOOP_NAME = Pattern.compile("kvd-net[-0-9]+");
    private static final byte[] REQUEST =
            "GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    @ParameterizedTest
    @CsvSource({"--memory-limit=2g, 8", "--memory-limit=2g --max-event-loops=12, 12"})
    void theFlagCapsTheEventLoops(String flags, int loopCount, @TempDir Path directory)
            throws IOException {
        try (ProcessMember member = ProcessMember.kvd(directory).with("--enable-pprof")
                .launchedBy(kvd -> kvd.withProcessors(64))) {
            URI url = member.start((Object[]) flags.split(" ")).clientUrl();
            // An event loop starts its thread with its first connection.
            for (int count = 0; count < 64; count++) {
                try (Socket socket = new Socket(url.getHost(), url.getPort())) {
                    socket.getOutputStream().write(REQUEST);
                    assertNotEquals(-1, socket.getInputStream().read());
                }
            }
            try (InputStream stacks = url.resolve("/debug/pprof/threads").toURL().openStream()) {
                assertEquals(loopCount,
                        LOOP_NAME.matcher(new String(stacks.readAllBytes(), StandardCharsets.UTF_8))
                                .results().map(MatchResult::group).distinct().count());
            }
        }
    }
}
