package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.report.TrustReport;
import kv.daemon.init.ClusterProbe.Access;
import kv.daemon.init.ClusterProbe.Answer;
import kv.testing.FreePorts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The findings of `kvd init check` that no forgotten step of [ForgottenStepTest] causes.
class ClusterComparisonTest {

    @TempDir
    private Path root;
    private InitRunner init;
    private String configAtStart;

    @BeforeEach
    void writeCluster() throws IOException {
        init = new InitRunner(root, Instant.now());
        init.run(0, "m1=127.0.0.1");
        configAtStart = configDigest();
    }

    private String configDigest() throws IOException {
        return TrustReport.digest(Files.readAllBytes(root.resolve("members/m1/kvd.yml")));
    }

    private ClusterDescription cluster() throws IOException {
        return ClusterDescription.read(root.resolve("cluster.json"));
    }

    /// The findings if the members report these cluster ids, the opposite roles, and no files.
    private String findings(long... clusterIds) throws IOException {
        ClusterDescription cluster = cluster();
        var list = MemberListResponse.newBuilder();
        for (MemberEntry member : cluster.members()) {
            list.addMembers(Member.newBuilder().setName(member.name())
                    .addPeerURLs(member.url(cluster.peerPort())).setIsLearner(!member.isReplica()));
        }
        List<Answer> answers = new ArrayList<>();
        for (MemberEntry member : cluster.members()) {
            list.setHeader(list.getHeader().toBuilder().setClusterId(clusterIds[answers.size()]));
            answers.add(new Answer(member, Optional.of(list.build()), Optional.empty(),
                    Optional.empty(), Optional.of(new Access(true, List.of("root", "app"))), ""));
        }
        return Instruction.numbered(
                ClusterComparison.problems(new ShellCommands(root, cluster, init.now()), answers));
    }

    @Test
    void rolesClustersAndOlderVersionsAreNamed() throws IOException {
        init.run(0, "member r=127.0.0.2 --replica");
        for (String text : List.of("m1 is a learner", "r is a voter", "m1 does not report")) {
            assertTrue(findings(1, 1).contains(text), text);
        }
        assertTrue(findings(1, 1).contains("listen-client-http-urls"));
        assertTrue(findings(1, 2).contains("different clusters: [[m1], [r]]"));
    }

    @Test
    void rootAndANameWithANewKeyMayStayUsers() throws IOException {
        List.of("user app", "revoke app", "revoke root").forEach(line -> init.run(0, line));
        assertTrue(findings(1).contains("user delete app"));
        assertTrue(init.run(0, "recover m1").matches("(?s).*user delete app.*user passwd root.*"));
        init.run(0, "user app");
        assertFalse(findings(1).contains("user delete"));
    }

    @Test
    void onlyTheLinesForTheFirstStartNeedNoRestart() throws IOException {
        init.run(0, "member m2=127.0.0.2");
        init.run(0, "member m2=127.0.0.3");
        assertNotEquals(configAtStart, configDigest());
        assertFalse(cluster().written().needsRestart(configAtStart, configDigest()));
        init.run(0, "set max-txn-ops=200");
        init.run(0, "member m2=127.0.0.4");
        assertTrue(cluster().written().needsRestart(configAtStart, configDigest()));
    }

    @Test
    void anIncompleteFolderIsNotCompared() throws IOException {
        var check = new InitRunner(root.resolve("other"), init.now());
        check.run(0, "m1=127.0.0.1 --client-port=" + URI.create(FreePorts.freeUrl()).getPort());
        Files.delete(check.root().resolve("members/m1/ca.crl"));
        assertTrue(check.run(1, "check").contains("ca.crl is missing"));
        Files.writeString(check.root().resolve("members/m1/kvd.yml"), "name: mine\n");
        check.run(0, "set max-txn-ops=200");
        assertTrue(check.run(1, "check").contains("kvd.yml.new"));
        check.interruptAt("admin/user.pem", "renew");
        assertTrue(check.run(1, "check").contains("interrupted"));
    }
}
