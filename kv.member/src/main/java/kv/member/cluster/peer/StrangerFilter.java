package kv.member.cluster.peer;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.member.cluster.Membership;
import kv.member.consensus.RecoveredLog;
import kv.member.log.Log;
import kv.net.RefusalLog;

/// Keeps the Raft messages of strangers from a sole voter. Any thread.
///
/// A member that is behind must follow a leader that it does not know yet. But a sole voter is
/// never behind: nobody is added without it. So a stranger with its cluster's id belongs to another
/// cluster, whose entries may have the same terms and indexes, and other content.
public final class StrangerFilter {

    private static final Log LOG = Log.of(StrangerFilter.class);
    private static final Set<MessageType> OF_LEADERS =
            EnumSet.of(MessageType.MsgApp, MessageType.MsgHeartbeat, MessageType.MsgSnap);

    private final long self;
    private final Supplier<Membership> membership;
    private final LongSupplier appliedIndex;
    private final long recoveredCommit;
    private final boolean startsAlone;
    private final boolean isSoleFounder;
    private final RefusalLog refusals =
            new RefusalLog(System.getLogger(StrangerFilter.class.getName()));
    private final CompletableFuture<Long> otherLeader = new CompletableFuture<>();

    /// @param foundedAlone whether the member has provably founded an empty store alone
    /// @param membership returns the membership after the newest applied entry
    public StrangerFilter(RecoveredLog log, boolean foundedAlone, Supplier<Membership> membership,
            LongSupplier appliedIndex) {
        self = log.memberId();
        this.membership = membership;
        this.appliedIndex = appliedIndex;
        recoveredCommit = log.found().state().commit();
        startsAlone = log.endsAlone();
        isSoleFounder = foundedAlone && log.memberChanges().allMatch(step -> step.nodeId() == self);
    }

    /// Completes with the id of a leader that addresses a founder which has never added a member.
    /// That founder must stop: its clients most likely want the other cluster.
    public CompletableFuture<Long> otherLeader() {
        return otherLeader;
    }

    /// Whether a message or the header of a snapshot must be dropped.
    boolean refuses(Message message) {
        // Until the log is replayed, the membership is a past one.
        boolean replayed = appliedIndex.getAsLong() >= recoveredCommit;
        Membership members = membership.get();
        boolean refused = replayed ? isStranger(message.getFrom(), members) : startsAlone;
        if (refused && hasAlwaysBeenAlone(members) && OF_LEADERS.contains(message.getType())) {
            otherLeader.complete(message.getFrom());
        }
        if (refused && replayed) {
            warn(Long.toHexString(message.getFrom()));
        }
        return refused;
    }

    private boolean isStranger(long sender, Membership members) {
        return members.find(sender).isEmpty() && members.voters().equals(List.of(self));
    }

    private boolean hasAlwaysBeenAlone(Membership members) {
        return isSoleFounder && members.members().size() <= 1 && members.removed().isEmpty();
    }

    private void warn(String sender) {
        if (refusals.isNew("refused the raft messages of the unknown member " + sender)) {
            LOG.warn("refused the raft messages of a member that this sole voter has not added;"
                    + " another cluster has the same id", "remote-peer-id", sender, "next-step",
                    "stop the members of the cluster whose data you do not want, move their data"
                            + " directories aside, and join them to the other cluster. Keep the"
                            + " directories: they may have the only copy of some writes");
        }
    }
}
