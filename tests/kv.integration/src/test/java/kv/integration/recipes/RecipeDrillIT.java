package kv.integration.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the [RecipeDrill] with `-Dkvd.recipes.seeds` seeds, from `-Dkvd.seed` on. A seed fixes the
/// faults and the users' choices, but not their timing.
@Timeout(1800)
class RecipeDrillIT {

    private static final long FIRST_SEED = Long.getLong("kvd.seed", 1);
    private static final int SEEDS = Integer.getInteger("kvd.recipes.seeds", 1);
    /// gRPC's pauses between connection attempts grow with the length of an outage.
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void shortFaultsOfEmbeddedMembersBreakNoRule() throws Exception {
        assertEquals(List.of(), RecipeDrill.runEmbedded(FIRST_SEED, 300, PATIENCE));
    }

    @Test
    @Tag("long")
    @Tag("faults")
    void faultsAndARestoreOfKvdBreakNoRule(@TempDir Path folder) throws Exception {
        drill(ServerProgram.KVD, folder);
    }

    @Test
    @Tag("long")
    @Tag("newer-etcd")
    void faultsAndARestoreOfEtcdBreakNoRule(@TempDir Path folder) throws Exception {
        assumeTrue(ServerProgram.givenEtcd().isPresent(), "needs -Dkvd.etcd=PATH");
        drill(ServerProgram.etcd(), folder);
    }

    private static void drill(ServerProgram program, Path folder) throws Exception {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Path own = Files.createDirectory(folder.resolve("seed" + seed));
            try (var servers = Servers.Processes.start(program, 3, own)) {
                var plan = new RecipeDrill.Plan(seed, 1, 4000, PATIENCE);
                assertEquals(List.of(), new RecipeDrill(servers, plan).run(), "-Dkvd.seed=" + seed);
            }
        }
    }
}
