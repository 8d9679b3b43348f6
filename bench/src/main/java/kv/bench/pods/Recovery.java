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
/// @param rate writes a second
record Recovery(Rig rig, int rate) {

    private static final int PROGRESS_S = 30;

    /// Kills and restarts a follower, and returns its recovery time in seconds.
    ///
    /// @param replace whether a new member without data takes the place of the follower
    double seconds(boolean replace) throws IOException, InterruptedException {
        rig.begin(rate);
        List<ServerProcess> members = rig.cluster().members();
        int index = (members.indexOf(rig.cluster().leader()) + 1) % members.size();
        ServerProcess follower = members.get(index);
        long id = rig.load().read(index).getMemberId();
        rig.connections().avoid(index);
        double seconds;
        try {
            follower.kill();
            if (replace) {
                replace(follower, id);
            }
            seconds = await(CompletableFuture.supplyAsync(
                    () -> revive(index), Thread.ofPlatform().daemon()::start));
        } finally {
            rig.connections().avoid(Connections.NOBODY);
        }
        rig.load().finish();
        rig.load().verify(index);
        return seconds;
    }

    private void replace(ServerProcess follower, long id) throws IOException, InterruptedException {
        follower.forget();
        rig.connections().ask(Rpc.REMOVE, MemberRemoveRequest.newBuilder().setID(id).build());
        rig.connections().ask(
                Rpc.ADD, MemberAddRequest.newBuilder().addPeerURLs(follower.peerUrl()).build());
        // The new member may ask any other member for the member list, so all must have applied the
        // membership change.
        List<ServerProcess> members = rig.cluster().members();
        for (ServerProcess member : members) {
            if (member != follower) {
                rig.load().read(members.indexOf(member));
            }
        }
    }

    private double revive(int index) {
        long fromNs = System.nanoTime();
        try {
            rig.cluster().revive(rig.cluster().members().get(index));
            rig.load().read(index);
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
        }
        return (System.nanoTime() - fromNs) / 1e9;
    }

    private double await(CompletableFuture<Double> served) throws InterruptedException {
        Meter meter = new Meter(List.of());
        for (int second = 1; !served.isDone(); second++) {
            rig.load().run(1);
            if (second % PROGRESS_S == 0) {
                rig.progress().accept("  waiting for the member: " + second + " s");
            }
        }
        rig.progress().accept("  meanwhile: " + meter.per(rig.load().window()));
        return served.join();
    }
}
