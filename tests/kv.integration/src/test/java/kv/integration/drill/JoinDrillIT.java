package kv.integration.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import kv.harness.Certificate;
import kv.harness.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The [Drill] with members that join and replace themselves, and with replicas: all [Joins], in
/// an order that the seed selects. `kvd.drill.seeds` and `kvd.seed` work as in [DrillIT].
@Tag("long")
@Timeout(1_800)
class JoinDrillIT {

    @TempDir
    Path folder;

    static LongStream seeds() {
        return DrillIT.seeds().stream().mapToLong(Long::longValue);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void membersHealAClusterWithUsersAndTls(long seed) throws IOException {
        run(Program.KVD, seed,
                Optional.of(Certificate.selfSigned(folder.resolve("all.pem"), "/CN=member")));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("newer-etcd")
    void membersHealAClusterThatEtcdHasFounded(long seed) throws IOException {
        run(Program.etcd(), seed, Optional.empty());
    }

    private void run(Program founders, long seed, Optional<Certificate> tls) throws IOException {
        Drill.run(new Drill.Programs(founders, founders, Program.KVD), seed,
                DrillIT.COMMAND + "JoinDrillIT -Dkvd.seed=" + seed, drill -> {
                    var joins = new Joins(drill, folder, tls);
                    drill.found(3);
                    drill.beginMove();
                    drill.take(List.of(Step.SWITCH_USERS));
                    for (Map.Entry<String, Drill.Script> step : drill.shuffled(steps(joins))) {
                        drill.take(step.getKey(), step.getValue());
                    }
                });
    }

    private static List<Map.Entry<String, Drill.Script>> steps(Joins joins) {
        return List.of(
                Map.entry("two join", _ -> joins.twoJoin()),
                Map.entry("a replica", _ -> joins.replica()),
                Map.entry("a replica", _ -> joins.replica()),
                Map.entry("a lost disk comes back", _ -> joins.lostDiskComesBack()),
                Map.entry("killed at each step", _ -> joins.killedAtEachStep()),
                Map.entry("two lost disks", _ -> joins.twoLostDisks()),
                Map.entry("a lost disk after a restore", _ -> joins.lostAfterRestore()));
    }
}
