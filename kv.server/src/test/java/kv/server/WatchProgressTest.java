package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Progress notifications at a compaction and at the stop, as clients of the JSON gateway see them.
@Timeout(60)
class WatchProgressTest {

    @TempDir
    private Path directory;

    /// Watches a quiet key during a compaction at revision 2 and a stop at revision 3.
    private List<String> reportedRevisions(boolean asks, String... flags) throws IOException {
        try (TestServer server = TestServer.start(directory, flags);
                Socket watch = TestServer.send(server.url(), "/v3/watch",
                        "{'create_request':{'key':'YQ==','progress_notify':" + asks + "}}")) {
            Iterator<String> revisions = TestServer.lines(watch).lines()
                    .filter(line -> line.contains("result"))
                    .map(line -> line.replaceAll(".*\"revision\":\"(\\d+)\".*", "$1")).iterator();
            assertEquals("1", revisions.next());
            server.ask("/v3/kv/put", "{'key':'Yg=='}");
            server.ask("/v3/kv/compaction", "{'revision':2}");
            List<String> reported = new ArrayList<>();
            if (asks || flags.length > 0) {
                reported.add(revisions.next());
            }
            server.ask("/v3/kv/put", "{'key':'Yg=='}");
            server.kvd().close();
            revisions.forEachRemaining(reported::add);
            return reported;
        }
    }

    @Test
    void notifiesAWatcherThatAsked() throws IOException {
        assertEquals(List.of("2", "3"), reportedRevisions(true));
    }

    @Test
    void notifiesNoOtherWatcherByDefault() throws IOException {
        assertEquals(List.of(), reportedRevisions(false));
    }

    @Test
    void notifiesEveryWatcherWithTheFlag() throws IOException {
        assertEquals(List.of("2", "3"), reportedRevisions(false, "--watch-progress-notify-all"));
    }
}
