package kv.integration.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Restores only some members with kvd's default bump. etcd is Debian's, or the one in
/// `-Dkvd.etcd=PATH`.
@Tag("long")
@Timeout(300)
class MixedRestoreIT {

    private static final long BUMPED = 10_000_000_000_000L;
    private static final String REFUSAL = "the members were restored in different ways";

    @TempDir
    Path temp;

    @AutoClose
    private ProcessCluster cluster;
    private Path snapshot;

    /// How the other members get their data.
    enum Other { ETCD, TAKEN_OVER, WITHOUT_BUMP, NOT_RESTORED }

    @BeforeEach
    void save() throws IOException {
        snapshot = temp.resolve("saved.db");
        try (ProcessMember source = ProcessMember.etcd(temp.resolve("source")).start()) {
            source.rpc().put("key", "saved");
            source.etcdctl().succeed("snapshot", "save", snapshot);
        }
        cluster = new ProcessCluster(temp);
    }

    @ParameterizedTest
    @EnumSource
    void aMinorityGetsTheBumpedData(Other other) throws IOException {
        restore(2, other);
        cluster.start();

        assertTrue(cluster.member(3).rpc().put("later", "") > BUMPED);
        cluster.requireEqualData("with " + other);
        assertEquals("saved", cluster.member(3).rpc().get("key"));
    }

    /// The bumping member wins the election if it starts with one other member, and else follows.
    @ParameterizedTest
    @CsvSource({"ETCD, true", "ETCD, false", "WITHOUT_BUMP, true", "WITHOUT_BUMP, false",
        "NOT_RESTORED, false"})
    void aBumpingMinorityStopsAndServesNothing(Other other, boolean leads) throws IOException {
        restore(1, other);
        ProcessMember bumping = cluster.member(1);
        cluster.member(2).launch();
        if (leads) {
            bumping.launch().process().awaitLine("was not restored like this one");
            cluster.member(3).launch();
        } else {
            cluster.member(3).start();
            bumping.launch();
        }

        assertEquals(1, bumping.process().awaitExit(), bumping::log);
        assertTrue(bumping.log().contains(REFUSAL), bumping::log);
        cluster.member(2).awaitReady();
        assertTrue(cluster.member(2).rpc().put("later", "") < BUMPED);
        assertTrue(bumping.runUntilExit().output().contains(REFUSAL), bumping::log);
    }

    @Test
    void aForcedMemberBumpsButIsNotGivenToEtcdBefore() throws IOException {
        restore(3, Other.ETCD);
        ProcessMember member = cluster.member(1);
        assertTrue(LinkedImage.BUILT.kvd().run("migrate", "--in-place", "--data-dir",
                member.directory()).output().contains("revision is not raised yet"));

        assertTrue(member.start("--force-new-cluster").revision() > BUMPED);
    }

    private void restore(int bumping, Other other) throws IOException {
        cluster.add(bumping, ServerProgram.KVD).add(3 - bumping, other == Other.ETCD
                || other == Other.TAKEN_OVER ? ServerProgram.etcd() : ServerProgram.KVD);
        for (ProcessMember member : cluster.members().subList(0, bumping)) {
            member.restoreWith(snapshot);
        }
        for (ProcessMember member : cluster.members().subList(bumping, 3)) {
            if (other != Other.NOT_RESTORED) {
                member.restore(snapshot);
            }
            if (other == Other.TAKEN_OVER) {
                member.switchProgram(ServerProgram.KVD);
            }
        }
    }
}
