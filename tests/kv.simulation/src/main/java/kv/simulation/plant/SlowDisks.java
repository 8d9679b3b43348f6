package kv.simulation.plant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.api.service.Services;
import kv.member.Member;
import kv.member.consensus.RaftOutputs;
import kv.raft.model.HardState;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.simulation.checker.ForwardingOutputs;
import kv.simulation.world.Timeline;
import kv.simulation.world.World;

/// Makes the syncs of the members' logs take time. Writes that arrive during a sync are batched
/// into the next one. This class hooks into a member as a planted bug does, and so wraps the run's
/// bug.
public final class SlowDisks implements PlantedBug {

    private final World world;
    private final Timeline timeline;
    private final PlantedBug bug;
    private final Map<Long, Long> syncNs = new HashMap<>();
    private final Map<Long, Long> pausedUntilNs = new HashMap<>();
    private long bytesPerSecond = Long.MAX_VALUE;
    private Disk newestDisk;

    /// @param bug the bug of the run
    public SlowDisks(World world, PlantedBug bug) {
        this.world = world;
        this.timeline = world.timeline();
        this.bug = bug;
    }

    /// Makes each later log sync of a member take `ns`.
    public void slowDown(long member, long ns) {
        trace(member, "takes for each sync", ns);
        syncNs.put(member, ns);
    }

    /// Limits how fast each member writes entries to its log.
    public void limitThroughput(long limitBytesPerSecond) {
        bytesPerSecond = limitBytesPerSecond;
    }

    /// Keeps all log syncs of a member from completing for the next `ns`.
    public void pause(long member, long ns) {
        trace(member, "pauses for", ns);
        pausedUntilNs.put(member, timeline.nowNs() + ns);
    }

    private void trace(long member, String what, long ns) {
        world.trace().add("the disk of " + Long.toHexString(member) + " " + what + " "
                + TimeUnit.NANOSECONDS.toMillis(ns) + " ms");
    }

    @Override
    public RaftOutputs outputs(RaftOutputs real) {
        newestDisk = new Disk(real);
        return bug.outputs(newestDisk);
    }

    @Override
    public Services services(Services real) {
        return bug.services(real);
    }

    @Override
    public List<String> flags() {
        return bug.flags();
    }

    @Override
    public void opened(Member member) {
        newestDisk.memberId = member.state().recoveredLog().memberId();
        bug.opened(member);
    }

    private final class Disk extends ForwardingOutputs {

        private long memberId;
        private List<Runnable> nextBatch = new ArrayList<>();
        private boolean nextBatchNeedsSync;
        private long nextBatchBytes;
        private boolean busy;

        Disk(RaftOutputs real) {
            super(real);
        }

        @Override
        public void write(Ready.Persist write) {
            write.entries().forEach(entry -> nextBatchBytes += entry.sizeBytes());
            add(() -> super.write(write), write.mustSync());
        }

        @Override
        public void syncCommit(HardState state) {
            add(() -> super.syncCommit(state), true);
        }

        @Override
        public void mark(SnapshotMeta at, long releaseBelow) {
            add(() -> super.mark(at, releaseBelow), true);
        }

        private void add(Runnable write, boolean syncs) {
            nextBatch.add(write);
            nextBatchNeedsSync |= syncs;
            if (!busy) {
                beginBatch();
            }
        }

        private void beginBatch() {
            List<Runnable> batch = nextBatch;
            long writeNs = TimeUnit.SECONDS.toNanos(nextBatchBytes) / bytesPerSecond;
            timeline.after(writeNs + (nextBatchNeedsSync ? syncNs.getOrDefault(memberId, 0L) : 0),
                    () -> endBatch(batch));
            nextBatchBytes = 0;
            nextBatch = new ArrayList<>();
            nextBatchNeedsSync = false;
            busy = true;
        }

        private void endBatch(List<Runnable> batch) {
            long pauseNs = pausedUntilNs.getOrDefault(memberId, 0L) - timeline.nowNs();
            if (pauseNs > 0) {
                timeline.after(pauseNs, () -> endBatch(batch));
                return;
            }
            batch.forEach(Runnable::run);
            busy = false;
            if (!nextBatch.isEmpty()) {
                beginBatch();
            }
        }
    }
}
