package kv.integration.drill;

import java.io.IOException;
import java.util.List;
import kv.harness.LinkedImage;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Upgrades three members of a released kvd, whose image is in `-Dkvd.released=PATH`, one after the
/// other under load, with users and leases. While the cluster is mixed, both releases lead in
/// turn.
@Tag("long")
@Timeout(900)
@Tag("released")
class UpgradeIT {

    private static final long SEED = Long.getLong("kvd.upgrade.seed", 1);

    @Test
    void membersAreUpgradedOneByOne() throws IOException {
        LinkedImage image = LinkedImage.released();
        ServerProgram released = ServerProgram.kvd(image);
        String repeat = DrillIT.MAVEN_COMMAND + "UpgradeIT -Dkvd.released=" + image.home()
                + " -Dkvd.upgrade.seed=" + SEED;
        var programs = new ClusterDrill.Programs(released, released, ServerProgram.KVD);
        ClusterDrill.run(programs, SEED, repeat, drill -> {
            drill.bootstrap(3);
            drill.take(List.of(DrillStep.SWITCH_USERS));
            drill.beginMove();
            List<DrilledMember> members = drill.cluster.members();
            for (DrilledMember node : members) {
                drill.take("upgrade " + node.name(), _ -> upgrade(drill, node));
                drill.take("an upgraded member leads", _ -> drill.cluster.moveLeader(node));
                if (node != members.getLast()) {
                    drill.take("a released member leads",
                            _ -> drill.cluster.moveLeader(members.getLast()));
                }
            }
            drill.take(List.of(DrillStep.KILL));
        });
    }

    /// Upgrades a member. Calls are sent while it is down, so that it must catch up from a member
    /// of either release.
    private static void upgrade(ClusterDrill drill, DrilledMember node) throws IOException {
        drill.cluster.stop(node, false);
        drill.cluster.awaitServing();
        drill.sendCalls();
        node.become(drill.kvd());
        drill.cluster.start(node);
    }
}
