package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;

/// A member runs for a tenth of each second, and is suspended for the rest.
final class CpuStarvation implements GrayFailure {

    private static final long SAMPLE_EVERY_MS = 70;

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        RunningProcess member = sick.getFirst().process();
        Path state = Path.of("/proc/" + member.pid(), "status");
        int samples = 0;
        int suspended = 0;
        try (RunningProcess _ = ExternalCommand.script(
                        "while kill -STOP $1; do sleep 0.9; kill -CONT $1; sleep 0.1; done")
                .start(member.pid())) {
            long end = System.nanoTime() + DURATION.toNanos();
            while (System.nanoTime() - end < 0) {
                samples++;
                suspended += Files.readString(state).contains("(stopped)") ? 1 : 0;
                Await.pause(SAMPLE_EVERY_MS);
            }
        }
        member.signal("CONT");
        assertTrue(suspended > samples * 3 / 4 && suspended < samples,
                "no effect: suspended in " + suspended + " of " + samples + " samples");
    }
}
