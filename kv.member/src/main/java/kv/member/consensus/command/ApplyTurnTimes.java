package kv.member.consensus.command;

import kv.member.call.traffic.CallStage;
import kv.member.call.traffic.StageTimes;

/// The start and end times of one turn of kvd-apply, for the stage times of all proposals that the
/// turn applies. Written before these proposals leave that thread.
public final class ApplyTurnTimes {
    private final long applyStageStartNs;
    private long publishedNs;

    /// @param applyStageStartNs since when the turn's entries have been committed and have waited
    ///     only for kvd-apply
    public ApplyTurnTimes(long applyStageStartNs) {
        this.applyStageStartNs = applyStageStartNs;
    }

    /// Records the end of the turn, when its results were published.
    public void onPublished(long nowNs) {
        publishedNs = nowNs;
    }

    void addTo(StageTimes stages) {
        stages.enter(CallStage.APPLY, applyStageStartNs);
        stages.enter(CallStage.WAITING, publishedNs);
    }
}
