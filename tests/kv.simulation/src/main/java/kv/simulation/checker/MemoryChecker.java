package kv.simulation.checker;

import java.util.HashMap;
import java.util.Map;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.member.Member;
import kv.simulation.world.World;
import kv.store.mvcc.MvccStore;

/// Checks how much memory the members' data needs, in runs whose clients never store more than
/// fits.
///
/// - While a member applies what was committed before its start, it needs no more than the members
///   that applied those entries first.
/// - No member needs much more than its share, however far it is behind.
/// - No member raises the alarm `NOSPACE`.
///
/// Confined to the simulation's thread.
public final class MemoryChecker {

    /// A member may exceed its data share by the share divided by this number. Members pack their
    /// keys differently, and count them only after a batch of entries.
    private static final int SLACK_DIVISOR = 8;
    /// A replay may need more than the original run by the data share divided by this number. A key
    /// index loaded at a start can need 60 % more than one that has grown with the same few long
    /// keys. A round of keys that a replay adds too early exceeds this slack.
    private static final int REPLAY_SLACK_DIVISOR = 6;

    private final World world;
    private final CommittedLog log;
    private final long shareBytes;
    private final Map<Integer, Replay> replays = new HashMap<>();
    private final Map<Integer, Long> lastOverShareNs = new HashMap<>();
    private long newestIndex;
    private long originalPeakBytes;

    /// The entries that a member finds committed at its start.
    ///
    /// @param loadedBytes the memory needed for the data that the member loaded from its disk
    private record Replay(long lastIndex, long loadedBytes) {
    }

    /// @param shareBytes the memory for data of each member
    public MemoryChecker(World world, CommittedLog log, long shareBytes) {
        this.world = world;
        this.log = log;
        this.shareBytes = shareBytes;
    }

    /// Called when a member was opened from its disk.
    public void onOpen(int machine, Member member) {
        replays.put(machine,
                new Replay(log.lastIndex(), member.state().store().footprint().worstCaseBytes()));
    }

    /// Checks a member after each turn of one of its threads.
    public void check(int machine, Member member) {
        MvccStore store = member.state().store();
        long index = store.view().appliedIndex();
        long neededBytes = store.footprint().worstCaseBytes();
        Replay replay = replays.get(machine);
        if (index > newestIndex) {
            newestIndex = index;
            originalPeakBytes = Math.max(originalPeakBytes, neededBytes);
        }
        if (neededBytes > shareBytes) {
            lastOverShareNs.put(machine, world.timeline().elapsedNs());
        }
        long allowedBytes = index > replay.lastIndex() ? shareBytes + shareBytes / SLACK_DIVISOR
                : Math.max(originalPeakBytes, replay.loadedBytes())
                        + shareBytes / REPLAY_SLACK_DIVISOR;
        world.invariants().require(neededBytes <= allowedBytes,
                "memory of a replay", () -> "m" + machine + " needs " + neededBytes
                        + " bytes after entry " + index + "; the original run needed "
                        + originalPeakBytes + ", and the share is " + shareBytes);
        world.invariants().require(!member.state().alarms().raised(AlarmType.NOSPACE),
                "memory of a replay", () -> "m" + machine + " has the alarm NOSPACE");
    }

    /// Whether the data of a member has needed more than its share since a time.
    public boolean hasExceededShare(int machine, long sinceNs) {
        return lastOverShareNs.getOrDefault(machine, -1L) >= sinceNs;
    }
}
