package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.harness.Await;
import kv.harness.Cluster;
import kv.harness.Member;
import kv.harness.Program;

/// A fourth member is a learner whose syncs take five seconds.
final class SlowLearner implements Sickness {

    private static final Duration DELAY = Duration.ofSeconds(5);

    private Member learner;
    private SlowDisk disk;

    @Override
    public void started(Cluster cluster) throws IOException {
        Program program = cluster.member(1).program();
        learner = cluster.add(program).with(Cluster.JOINING);
        disk = new SlowDisk(learner);
        // A cluster takes no member until the others have been connected for five seconds.
        Trial.retry("the learner is added", () -> cluster.member(1).rpc().unary(
                "etcdserverpb.Cluster/MemberAdd", MemberAddRequest.newBuilder().setIsLearner(true)
                        .addPeerURLs(learner.peerUrl().toString()).build(),
                MemberAddResponse.getDefaultInstance()).hasMember());
        for (Member voter : cluster.members().subList(0, 3)) {
            // The learner asks any voter for the members, so each must have applied the change.
            voter.rpc().put("learner", "added");
        }
        assertTrue(learner.start().status().getIsLearner(), "m4 is a learner");
    }

    @Override
    public void afflict(Cluster cluster, List<Member> sick) throws IOException {
        disk.forget();
        disk.delay(DELAY);
        Await.pause(LENGTH.toMillis());
        disk.delay(Duration.ZERO);
        disk.requireWaitOf(DELAY);
    }
}
