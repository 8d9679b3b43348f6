package kv.member.cluster.reconfiguration;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.cluster.version.MemberRoom;

/// Checks that a learner has room for the data before it gets a vote. The member that receives the
/// request checks, because the leader may run etcd. Any thread.
///
/// @param localRoom measures the room of this member
public record PromotionRoomCheck(long selfId, Supplier<Membership> membership,
        Supplier<MemberRoom> localRoom, MemberSurvey survey) {

    /// Asks the learner for its room. A silent learner is refused too: it may have stopped for lack
    /// of room, while its log still looks recent to the leader.
    ///
    /// @return the refusal, whose text begins with that of [ErrorCode#LEARNER_NOT_READY]; empty if
    ///     the member passes or is no learner
    CompletableFuture<Optional<KvException>> refusal(long id) {
        if (!membership.get().isLearner(id)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return survey.askOne(id).thenApply(responded -> responded
                ? shortage(id).map(PromotionRoomCheck::lacksRoom)
                : Optional.of(new KvException(ErrorCode.LEARNER_NOT_READY)));
    }

    private Optional<String> shortage(long id) {
        List<MemberRoom> voters = membership.get().voters().stream().map(this::roomOf)
                .flatMap(Optional::stream).toList();
        return roomOf(id).flatMap(room -> room.orUsageOf(localRoom.get()).shortageBeside(voters));
    }

    private Optional<MemberRoom> roomOf(long id) {
        return id == selfId ? Optional.of(localRoom.get())
                : Optional.ofNullable(survey.programs().byMemberId().get(id))
                        .flatMap(MemberRoom::of);
    }

    private static KvException lacksRoom(String shortage) {
        return new KvException(ErrorCode.LEARNER_NOT_READY.status(),
                MemberRoom.REFUSAL + shortage
                        + ". Next: raise that setting, and restart the learner");
    }
}
