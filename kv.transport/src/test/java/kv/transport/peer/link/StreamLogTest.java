package kv.transport.peer.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import kv.testing.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the log records that the start script of Bitnami's image waits for.
class StreamLogTest {

    private final Logger log = Logger.getLogger(StreamLog.class.getName());
    private final Queue<String> records = new ConcurrentLinkedQueue<>();
    private final Handler recorder = new java.util.logging.StreamHandler() {
        @Override
        public void publish(LogRecord record) {
            records.add(new SimpleFormatter().formatMessage(record));
        }
    };

    @BeforeEach
    void record() {
        log.addHandler(recorder);
    }

    @AfterEach
    void stop() {
        log.removeHandler(recorder);
    }

    private void await(String pattern) {
        Polling.await(pattern, () -> records.stream().anyMatch(text -> text.matches(pattern)));
    }

    @Test
    void reportsTheBeginningAndTheEndOfAStream() throws IOException {
        try (var one = TestMember.open(1)) {
            try (var two = TestMember.open(2)) {
                TestMember.pair(one, two);
                await("established TCP streaming connection with remote peer .*reader.*peer-id=2.");
            }
            await("lost TCP streaming connection with remote peer .*");
        }
    }

    @Test
    void reportsAnotherCluster() throws IOException {
        try (var one = TestMember.open(1); var two = new TestMember(2, 42, "http://127.0.0.1:0")) {
            one.connect(two);
            await(".*error=cluster ID mismatch.");
            Polling.await("further refusals", () ->
                    two.metrics.count("kvd_network_peer_requests_refused_total", Map.of()) >= 6);
            assertEquals(1, records.stream().filter(text -> text.contains("mismatch")).count());
        }
    }

    @Test
    void reportsThatAnotherMemberIsExpected() throws IOException {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            two.connect(one);
            one.links().connect(3, List.of(two.url()));
            await("ignored streaming request; ID mismatch .*");
        }
    }
}
