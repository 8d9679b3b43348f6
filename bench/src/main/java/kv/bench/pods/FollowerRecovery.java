package kv.bench.pods;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.bench.contest.ServerProcess;

/// Kills a follower under load, and measures the time from its next start until it serves a
/// linearizable read. Meanwhile the load goes only to the other members, because all writers would
/// otherwise soon wait for that follower. Used by one thread.
///
/// @param writesPerSecond writes a second
record FollowerRecovery(PodTestbed testbed, int writesPerSecond) {

    private static final int PROGRESS_INTERVAL_SECONDS = 30;

    /// Kills and restarts a follower, and returns its recovery time in seconds.
    ///
    /// @param replace whether a new member without data takes the place of the follower
    double measureSeconds(boolean replace) throws IOException, InterruptedException {
        testbed.startLoad(writesPerSecond);
        List<ServerProcess> members = testbed.cluster().members();
        int index = (members.indexOf(testbed.cluster().leader()) + 1) % members.size();
        ServerProcess follower = members.get(index);
        long id = testbed.load().awaitRead(index).getMemberId();
        testbed.connections().avoid(index);
        double seconds;
        try {
            follower.kill();
            if (replace) {
                replace(follower, id);
            }
            seconds = runLoadUntil(CompletableFuture.supplyAsync(
                    () -> timeRestartSeconds(index), Thread.ofPlatform().daemon()::start));
        } finally {
            testbed.connections().avoid(ApiServerConnections.NO_MEMBER);
        }
        testbed.load().stopAndVerify();
        testbed.load().verify(index);
        return seconds;
    }

    private void replace(ServerProcess follower, long id) throws IOException, InterruptedException {
        follower.forget();
        testbed.connections().callWithRetry(GrpcMethods.MEMBER_REMOVE,
                MemberRemoveRequest.newBuilder().setID(id).build());
        testbed.connections().callWithRetry(GrpcMethods.MEMBER_ADD,
                MemberAddRequest.newBuilder().addPeerURLs(follower.peerUrl()).build());
        // The new member may ask any other member for the member list, so all must have applied the
        // membership change.
        List<ServerProcess> members = testbed.cluster().members();
        for (ServerProcess member : members) {
            if (member != follower) {
                testbed.load().awaitRead(members.indexOf(member));
            }
        }
    }

    private double timeRestartSeconds(int index) {
        long fromNs = System.nanoTime();
        try {
            testbed.cluster().revive(testbed.cluster().members().get(index));
            testbed.load().awaitRead(index);
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
        }
        return (System.nanoTime() - fromNs) / 1e9;
    }

    private double runLoadUntil(CompletableFuture<Double> served) throws InterruptedException {
        CostMeter meter = new CostMeter(List.of());
        for (int second = 1; !served.isDone(); second++) {
            testbed.load().run(1);
            if (second % PROGRESS_INTERVAL_SECONDS == 0) {
                testbed.progress().accept("  waiting for the member: " + second + " s");
            }
        }
        testbed.progress().accept(
                "  meanwhile: " + meter.costPerWrite(testbed.load().takeWindow()));
        return served.join();
    }
}
