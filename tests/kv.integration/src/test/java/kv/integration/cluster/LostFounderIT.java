package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster has grown from one member to three. Then its founder starts on another disk, with the
/// flags of its first day.
class LostFounderIT {

    private static final String DUPLICATE = "two clusters have the same id";
    private static final String REFUSED = "a member that this sole voter has not added";

    @TempDir
    private Path folder;
    private ProcessCluster cluster;
    private ProcessMember founder;
    private String alone;

    @BeforeEach
    void grow() throws IOException {
        cluster = new ProcessCluster(folder, "--strict-reconfig-check=false");
        founder = cluster.add(ServerProgram.KVD).start();
        alone = "--initial-cluster=" + cluster.initialCluster();
        founder.rpc().put("colour", "blue");
        for (int i = 0; i < 2; i++) {
            ProcessMember added = cluster.add(ServerProgram.KVD);
            founder.rpc().unary("etcdserverpb.Cluster/MemberAdd",
                    MemberAddRequest.newBuilder().addPeerURLs(added.peerUrl().toString()).build(),
                    MemberAddResponse.getDefaultInstance());
            added.start(ProcessCluster.JOINING_FLAG);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    @Tag("slow")
    void anEmptyFounderEndsKeepsItsDataAndHasBothWaysOut() throws IOException {
        cluster.members().forEach(ProcessMember::kill);
        founder.deleteData();
        founder.start(alone).rpc().put("colour", "red");
        cluster.member(2).launch();
        cluster.member(3).start();

        assertEquals(1, founder.process().awaitExit());
        assertNamesBothWaysOut(founder.log());
        CommandResult restart = founder.command().run(alone);
        assertEquals(1, restart.exitCode());
        assertNamesBothWaysOut(restart.output());
        assertFalse(restart.output().contains("serving peer traffic"), restart.output());

        founder.start(alone, "--force-new-cluster").stop();
        assertServesAlone("red");

        founder.stop();
        founder.deleteData();
        founder.start(alone, "--join-replace", "--join=" + cluster.member(3).clientUrl());
        Await.until("the founder votes again", () -> !founder.status().getIsLearner());
        assertEquals("blue", founder.rpc().get("colour"));
    }

    @Test
    @Tag("long")
    void aRestoredFounderKeepsServingAlsoIfItsProofWasLeftBehind() throws IOException {
        Path snapshot = folder.resolve("snapshot.db");
        founder.etcdctl().succeed("snapshot", "save", snapshot);
        founder.rpc().put("colour", "green");
        founder.stop();
        founder.deleteData();
        LinkedImage.BUILT.kvd().succeed("snapshot", "restore", snapshot, alone,
                "--name", founder.name(), "--data-dir", founder.directory(),
                "--initial-advertise-peer-urls", founder.peerUrl());
        Files.createFile(founder.directory().resolve("member/founded-alone"));

        assertServesAlone("blue");
        assertEquals("green", cluster.member(2).rpc().get("colour"));
    }

    private void assertServesAlone(String colour) throws IOException {
        founder.start(alone).process().awaitLine(REFUSED);
        Await.pause(500); // several heartbeats of the other leader
        founder.rpc().put("alone", "yes");
        assertEquals(colour, founder.rpc().get("colour"));
        assertTrue(founder.isLeader());
    }

    private static void assertNamesBothWaysOut(String log) {
        assertEquals(1, log.lines().filter(line -> line.contains(DUPLICATE)
                && line.contains("kvd init member")
                && line.contains("--join-replace") && line.contains("--force-new-cluster"))
                .count(), log);
    }
}
