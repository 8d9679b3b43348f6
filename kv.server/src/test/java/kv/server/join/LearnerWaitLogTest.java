package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import kv.api.pb.etcdserverpb.StatusResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnerWaitLogTest {

    /// Only member 1 has reached the learner.
    @ParameterizedTest
    @CsvSource({"0, is no leader", "2, '[http://m9:2380], and so cannot send'",
        "1, entry 40 is applied"})
    void namesTheFirstMissingStep(long leaderId, String part) {
        var log = new LearnerWaitLog(List.of(URI.create("http://m9:2380")), id -> id == 1);

        String reason = log.obstacle(StatusResponse.newBuilder()
                .setLeader(leaderId).setRaftAppliedIndex(40).build()).getMessage();

        assertTrue(reason.contains(part), reason);
    }
}
