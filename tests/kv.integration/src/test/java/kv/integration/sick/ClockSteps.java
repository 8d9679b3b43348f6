package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;

/// The wall clock of some members steps two hours ahead, and then two hours behind the true time.
///
/// @param memberCount the number of members whose clock steps, beginning with the leader
record ClockSteps(int memberCount) implements GrayFailure {

    private static final Path SCRIPT = Path.of(System.getProperty("kvd.root"),
            "tests/kv.integration/src/test/resources/kv/integration/sick/step-clock.py");
    private static final Duration STEP = Duration.ofHours(2);

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (Duration offset : List.of(STEP, STEP.negated())) {
            for (ProcessMember member : sick.subList(0, memberCount)) {
                ExternalCommand.of(ExternalProgram.require("python3", "python3"), SCRIPT)
                        .succeed(member.process().pid(), offset.toSeconds());
                assertEquals(offset.toSeconds(), aheadSeconds(member), 60, "no effect");
            }
            Await.pause(DURATION.toMillis() / 2);
        }
    }

    private static double aheadSeconds(ProcessMember member) throws IOException {
        String now = ExternalCommand.of(ExternalProgram.require("curl", "curl"), "-sf")
                .succeed(member.peerListenUrl().resolve("/raft/probing"))
                .replaceFirst("(?s).*\"Now\":\"(.*?)\".*", "$1");
        return Duration.between(Instant.now(), OffsetDateTime.parse(now)).toSeconds();
    }
}
