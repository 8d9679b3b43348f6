package kv.simulation.plant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.member.Member;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftOutputs;
import kv.raft.model.Message;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.simulation.checker.ForwardingOutputs;

/// Planted bugs: ways of handling a member with a slow or hanging disk that hurt the healthy
/// members.
public final class BuggyRemedies {

    private BuggyRemedies() {
    }

    /// A leader keeps all log entries that a follower is missing, as long as it sends heartbeats to
    /// that follower.
    public static PlantedBug keepsLogForAll() {
        return new PlantedBug() {
            @Override
            public RaftOutputs outputs(RaftOutputs real) {
                return keepingLog(real);
            }
        };
    }

    /// A leader transfers its leadership when its disk has stalled for an election timeout,
    /// without knowing that another disk is better.
    public static PlantedBug leavesAnyStalledDisk() {
        return new LeavesAnyStalledDisk();
    }

    private static RaftOutputs keepingLog(RaftOutputs real) {
        return new ForwardingOutputs(real) {
            private final Map<Long, Long> held = new HashMap<>();

            @Override
            public void send(List<Message> messages) {
                for (Message message : messages) {
                    if (message instanceof Message.Heartbeat beat) {
                        held.merge(beat.to(), beat.commit(), Math::max);
                    }
                }
                super.send(messages);
            }

            @Override
            public void mark(SnapshotMeta at, long releaseBelow) {
                super.mark(at, held.values().stream().reduce(releaseBelow, Math::min));
            }
        };
    }

    private static final class LeavesAnyStalledDisk implements PlantedBug {

        private static final int STALL_HEARTBEAT_COUNT = 10;

        private StallDetector newestDetector;

        @Override
        public RaftOutputs outputs(RaftOutputs real) {
            newestDetector = new StallDetector(real);
            return newestDetector;
        }

        @Override
        public void opened(Member member) {
            newestDetector.member = member;
        }

        private static final class StallDetector extends ForwardingOutputs {

            private final Map<Long, Integer> heartbeats = new HashMap<>();
            private Member member;
            private long writtenIndex;
            private long durableIndex;

            StallDetector(RaftOutputs real) {
                super(real);
            }

            @Override
            public void write(Ready.Persist write) {
                write.entries().forEach(entry -> writtenIndex = entry.index());
                super.write(write);
            }

            @Override
            public void send(List<Message> messages) {
                if (durableIndex >= writtenIndex
                        || durableIndex != member.loops().wal().durableIndex()) {
                    durableIndex = member.loops().wal().durableIndex();
                    heartbeats.clear();
                }
                for (Message message : messages) {
                    if (message instanceof Message.Heartbeat && heartbeats.merge(
                            message.to(), 1, Integer::sum) == STALL_HEARTBEAT_COUNT) {
                        member.loops().raft().tell(
                                new RaftEvent.MoveLeader(message.to(), 0, Runnable::run, _ -> { }));
                    }
                }
                super.send(messages);
            }
        }
    }
}
