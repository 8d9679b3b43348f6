package kv.integration.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import kv.harness.PemCertificate;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The [ClusterDrill] with members that join and replace themselves, and with replicas: all
/// [JoinSteps], in an order that the seed selects. `kvd.drill.seeds` and `kvd.seed` work as in
/// [DrillIT].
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
        run(ServerProgram.KVD, seed,
                Optional.of(PemCertificate.selfSigned(folder.resolve("all.pem"), "/CN=member")));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("newer-etcd")
    void membersHealAClusterThatEtcdHasFounded(long seed) throws IOException {
        run(ServerProgram.etcd(), seed, Optional.empty());
    }

    private void run(ServerProgram founders, long seed, Optional<PemCertificate> tls)
            throws IOException {
        ClusterDrill.run(new ClusterDrill.Programs(founders, founders, ServerProgram.KVD), seed,
                DrillIT.MAVEN_COMMAND + "JoinDrillIT -Dkvd.seed=" + seed, drill -> {
                    var joins = new JoinSteps(drill, folder, tls);
                    drill.bootstrap(3);
                    drill.beginMove();
                    drill.take(List.of(DrillStep.SWITCH_USERS));
                    for (Map.Entry<String, ClusterDrill.Script> step
                            : drill.shuffled(steps(joins))) {
                        drill.take(step.getKey(), step.getValue());
                    }
                });
    }

    private static List<Map.Entry<String, ClusterDrill.Script>> steps(JoinSteps joins) {
        return List.of(
                Map.entry("two join", _ -> joins.joinTwoAtOnce()),
                Map.entry("a replica", _ -> joins.joinReplica()),
                Map.entry("a replica", _ -> joins.joinReplica()),
                Map.entry("a lost disk comes back", _ -> joins.loseAndReturnDisk()),
                Map.entry("killed at each step", _ -> joins.killAtEachJoinStep()),
                Map.entry("two lost disks", _ -> joins.loseTwoDisks()),
                Map.entry("a lost disk after a restore", _ -> joins.loseDiskAfterRestore()));
    }
}
