package kv.member.consensus.command;

import kv.member.call.traffic.Stage;
import kv.member.call.traffic.StageTimes;

/// The start and end times of one turn of kvd-apply, for the stage times of all proposals that the
/// turn applies. Written before these proposals leave that thread.
public final class ApplyTurn {
    private final long fromNs;
    private long publishedNs;

    /// @param fromNs since when the turn's entries have been committed and have waited only for
    ///     kvd-apply
    public ApplyTurn(long fromNs) {
        this.fromNs = fromNs;
    }

    /// Records the end of the turn, when its results were published.
    public void published(long nowNs) {
        publishedNs = nowNs;
    }

    void addTo(StageTimes stages) {
        stages.enter(Stage.APPLY, fromNs);
        stages.enter(Stage.WAITING, publishedNs);
    }
}
