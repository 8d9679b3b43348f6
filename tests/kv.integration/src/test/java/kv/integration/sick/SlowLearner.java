package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;

/// A fourth member is a learner whose syncs take five seconds.
final class SlowLearner implements GrayFailure {

    private static final Duration DELAY = Duration.ofSeconds(5);

    private ProcessMember learner;
    private SlowDisk disk;

    @Override
    public void onClusterStart(ProcessCluster cluster) throws IOException {
        ServerProgram program = cluster.member(1).program();
        learner = cluster.add(program).with(ProcessCluster.JOINING_FLAG);
        disk = new SlowDisk(learner);
        // A cluster takes no member until the others have been connected for five seconds.
        ScenarioTrial.retry("the learner is added", () -> cluster.member(1).rpc().unary(
                "etcdserverpb.Cluster/MemberAdd", MemberAddRequest.newBuilder().setIsLearner(true)
                        .addPeerURLs(learner.peerUrl().toString()).build(),
                MemberAddResponse.getDefaultInstance()).hasMember());
        for (ProcessMember voter : cluster.members().subList(0, 3)) {
            // The learner asks any voter for the members, so each must have applied the change.
            voter.rpc().put("learner", "added");
        }
        assertTrue(learner.start().status().getIsLearner(), "m4 is a learner");
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        disk.clearWaitLog();
        disk.setSyncDelay(DELAY);
        Await.pause(DURATION.toMillis());
        disk.setSyncDelay(Duration.ZERO);
        disk.requireWaitOf(DELAY);
    }
}
