package kv.bench.pods;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.bench.contest.ServerProcess;
import kv.bench.process.PageCache;

/// Kills a follower under load, and measures the time from its next start until it serves a
/// linearizable read. Meanwhile the load goes only to the other members, because all writers would
/// otherwise soon wait for that follower. Used by one thread.
///
/// @param writesPerSecond writes a second
record FollowerRecovery(PodTestbed testbed, int writesPerSecond) {

    private static final int PROGRESS_INTERVAL_SECONDS = 30;

    /// How the follower returns: with its data, without, or without and to a leader whose files are
    /// not in the page cache.
    enum Kind { RESTART, REPLACE, REPLACE_COLD }

    /// The time until the follower serves, and the p99 of the writes meanwhile.
    record Result(double seconds, double p99Ms) {
    }

    /// Kills and restarts a follower.
    Result measure(Kind kind) throws IOException, InterruptedException {
        testbed.startLoad(writesPerSecond);
        List<ServerProcess> members = testbed.cluster().members();
        int index = (members.indexOf(testbed.cluster().leader()) + 1) % members.size();
        ServerProcess follower = members.get(index);
        long id = testbed.load().awaitRead(index).getMemberId();
        testbed.connections().avoid(index);
        Result result;
        try {
            follower.kill();
            if (kind != Kind.RESTART) {
                replace(follower, id);
            }
            if (kind == Kind.REPLACE_COLD) {
                PageCache.evict(testbed.cluster().leader().dataDirectory());
            }
            testbed.load().takeWindow();
            result = runLoadUntil(CompletableFuture.supplyAsync(
                    () -> timeRestartSeconds(index), Thread.ofPlatform().daemon()::start));
        } finally {
            testbed.connections().avoid(ApiServerConnections.NO_MEMBER);
        }
        testbed.load().stopAndVerify();
        testbed.load().verify(index);
        return result;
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

    private Result runLoadUntil(CompletableFuture<Double> served) throws InterruptedException {
        CostMeter meter = new CostMeter(List.of());
        for (int second = 1; !served.isDone(); second++) {
            testbed.load().run(1);
            if (second % PROGRESS_INTERVAL_SECONDS == 0) {
                testbed.progress().accept("  waiting for the member: " + second + " s");
            }
        }
        CostMeter.CostPerWrite meanwhile = meter.costPerWrite(testbed.load().takeWindow());
        testbed.progress().accept("  meanwhile: " + meanwhile);
        return new Result(served.join(), meanwhile.p99Ms());
    }
}
