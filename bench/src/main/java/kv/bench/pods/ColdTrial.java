package kv.bench.pods;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.process.PageCache;

/// Takes a filled member through the rows of `bench cold`. Used by one thread.
///
/// @param warmUps unmeasured runs of each kind of request
record ColdTrial(Contest.Turn turn, ServerProcess server, BulkClient client, ColdMeter meter,
        int warmUps) {

    private static final long QUIET_MS = 150;
    /// One tick of the kernel's clock passes, and two do not.
    private static final double QUIET_CPU_SECONDS = 0.015;
    private static final int MAX_QUIET_POLLS = 400;

    /// The groups of rows, in the order in which they run.
    enum Group {
        FILES, VERIFY, START, SNAPSHOT, HASH, LIST, WATCH, GETS, DEFRAG;

        Measure row(String quantity) {
            return Measure.valueOf("COLD_" + name() + "_" + quantity);
        }
    }

    void run(Set<Group> groups) throws IOException, InterruptedException {
        awaitQuiet();
        server.stop(); // empties its write buffers and its cache of new values
        for (Group group : groups) {
            switch (group) {
                case FILES -> measure(group, server::stop, this::readEngineFiles);
                case VERIFY -> measure(group, server::stop,
                        () -> execute(turn.binary(), "verify", server.dataDirectory().toString()));
                case START -> measure(group, this::stopAndDeleteIndex, server::start);
                case SNAPSHOT -> measureRequests(group, client::snapshot);
                case HASH -> measureRequests(group, client::hash);
                case LIST -> measureRequests(group, client::list);
                case WATCH -> measureRequests(group, client::watchHistory);
                case GETS -> measureGets();
                case DEFRAG -> measureDefragmentation();
            }
        }
    }

    private void measure(Group group, ColdMeter.Work prepare, ColdMeter.Work work)
            throws IOException, InterruptedException {
        prepare.run();
        meter.cold(group, work);
        prepare.run();
        meter.warm(group, work);
    }

    private void measureRequests(Group group, ColdMeter.Work work)
            throws IOException, InterruptedException {
        warmUp(work);
        measure(group, this::awaitQuiet, work);
    }

    /// The warm-up reads other keys, because the engine's cache might hold these few.
    private void measureGets() throws IOException, InterruptedException {
        warmUp(() -> client.getRandomKeys(0));
        measure(Group.GETS, this::awaitQuiet, () -> client.getRandomKeys(1));
    }

    private void warmUp(ColdMeter.Work work) throws IOException, InterruptedException {
        serve();
        for (int i = 0; i < warmUps; i++) {
            readEngineFiles();
            work.run();
        }
    }

    /// A second defragmentation would find less to do, so the warm one gets a copy of the files.
    private void measureDefragmentation() throws IOException, InterruptedException {
        Path data = server.dataDirectory();
        Path copy = data.resolveSibling("copy");
        server.stop();
        execute("cp", "-a", data.toString(), copy.toString());
        PageCache.evict(copy); // or it would be written during the measurement
        serve();
        meter.cold(Group.DEFRAG, client::defragment);
        server.kill();
        Contest.wipe(data);
        execute("mv", copy.toString(), data.toString());
        readEngineFiles();
        serve();
        meter.warm(Group.DEFRAG, client::defragment);
    }

    private void serve() throws IOException, InterruptedException {
        if (!server.isAlive()) {
            server.start();
            awaitQuiet();
        }
        client.awaitRevision();
    }

    private void stopAndDeleteIndex() throws IOException, InterruptedException {
        server.stop();
        Files.deleteIfExists(server.dataDirectory().resolve("member/keys.index"));
    }

    private void readEngineFiles() throws IOException {
        Path member = server.dataDirectory().resolve("member");
        PageCache.load(member, file ->
                !file.getParent().equals(member) && !file.startsWith(member.resolve("wal")));
    }

    /// Waits for the compiler and for the engine's work in the background.
    private void awaitQuiet() throws InterruptedException {
        for (int i = 0; i < MAX_QUIET_POLLS; i++) {
            double before = server.costs().cpuSeconds();
            server.pause(QUIET_MS);
            if (server.costs().cpuSeconds() - before < QUIET_CPU_SECONDS) {
                return;
            }
        }
        turn.progress().accept("  the server is still busy, which the next row includes");
    }

    private static void execute(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " has failed: " + output);
        }
    }
}
