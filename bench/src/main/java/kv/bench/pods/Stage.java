package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.Readings;

/// Keeps several filled clusters and runs one at a time, so that each is filled only once. The
/// others are suspended: they take no CPU time, and cannot do background work unmeasured. Used by
/// one thread.
final class Stage implements AutoCloseable {

    private final Path directory;
    private final int warmUpRate;
    private final int warmUpS;
    private final Map<Key, Rig> rigs = new HashMap<>();
    private Rig running;

    /// Identifies a cluster. The server is identified by its `Readings` object, because both
    /// compared servers may be the same program.
    private record Key(Readings server, Rig.Size size) {
    }

    Stage(Path directory, int warmUpRate, int warmUpS) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.warmUpRate = warmUpRate;
        this.warmUpS = warmUpS;
    }

    /// Suspends the running cluster, and returns the cluster for this server and size. That cluster
    /// is resumed, or on first use started, filled and warmed up.
    Rig enter(Contest.Turn turn, Rig.Size size) throws IOException, InterruptedException {
        Key key = new Key(turn.readings(), size);
        Rig rig = rigs.get(key);
        if (running != null) {
            running.load().abandon();
            if (running != rig) {
                running.cluster().suspend();
            }
        }
        running = rig;
        if (rig == null) {
            running = prepare(turn, size);
            rigs.put(key, running);
        } else {
            rig.cluster().resume();
        }
        return running;
    }

    private Rig prepare(Contest.Turn turn, Rig.Size size) throws IOException, InterruptedException {
        Rig rig = Rig.start(turn, Files.createTempDirectory(directory, "servers"), size);
        try {
            long term = rig.term();
            rig.fill();
            rig.warmUp(warmUpRate, warmUpS);
            if (size.members() > 1) {
                turn.read(Measure.PODS_FILL_ELECTIONS, rig.term() - term);
            }
            return rig;
        } catch (RuntimeException failure) {
            rig.close();
            throw failure;
        }
    }

    @Override
    public void close() {
        rigs.values().forEach(Rig::close);
    }
}
