package kv.integration.recipes;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.junit.KvdCluster;
import kv.junit.KvdMember;

/// The cluster of a [RecipeDrill]. Used by one thread.
interface Servers {

    List<URI> urls();

    /// Ends the leader without a warning, and starts it again once another member leads.
    void killLeader() throws IOException;

    record Embedded(KvdCluster cluster) implements Servers {

        @Override
        public List<URI> urls() {
            return cluster.clientUrls();
        }

        @Override
        public void killLeader() {
            KvdMember leader = cluster.leader();
            leader.isolate();
            leader.stop();
            cluster.leader();
            leader.restart();
            leader.rejoin();
        }
    }

    record Processes(ProcessCluster cluster, Path snapshot) implements Servers, AutoCloseable {

        static final List<String> BUMP = List.of("--bump-revision=1000000", "--mark-compacted");

        static Processes start(ServerProgram program, int count, Path folder) throws IOException {
            return new Processes(new ProcessCluster(folder).add(count, program).start(),
                    folder.resolve("snapshot.db"));
        }

        @Override
        public List<URI> urls() {
            return cluster.members().stream().map(ProcessMember::clientUrl).toList();
        }

        @Override
        public void killLeader() throws IOException {
            cluster.leader().kill();
            cluster.leader();
            cluster.start().awaitLeader();
        }

        ExternalCommand etcdctl() {
            return cluster.member(1).etcdctl();
        }

        void saveSnapshot() throws IOException {
            etcdctl().succeed("snapshot", "save", snapshot);
        }

        void restore(List<String> options) throws IOException {
            cluster.members().forEach(ProcessMember::kill);
            for (ProcessMember member : cluster.members()) {
                member.deleteData();
                member.restore(snapshot, options);
            }
            cluster.start().awaitLeader();
        }

        @Override
        public void close() {
            cluster.close();
        }
    }
}
