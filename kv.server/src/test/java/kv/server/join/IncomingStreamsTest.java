package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.Set;
import kv.api.spi.http.HttpExchange;
import kv.transport.http.StreamedHandler;
import org.junit.jupiter.api.Test;

class IncomingStreamsTest {

    private record Snapshots(Set<String> prefixes) implements StreamedHandler {

        @Override
        public void handle(HttpExchange exchange) {
            // Only its type matters.
        }
    }

    /// If the handler lost its type, a joining member would wait forever for its snapshot's body.
    @Test
    void theHandlerOfSnapshotsStillGetsItsBodyInPieces() {
        assertInstanceOf(StreamedHandler.class,
                new IncomingStreams().watch(new Snapshots(Set.of("/raft/snapshot")), 1));
    }
}
