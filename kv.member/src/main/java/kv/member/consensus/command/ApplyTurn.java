package kv.member.consensus.command;

import kv.member.call.traffic.Stage;
import kv.member.call.traffic.StageTimes;

/// The times of one turn of kvd-apply, which its proposals share. Written before they leave that
/// thread.
public final class ApplyTurn {
    private final long fromNs;
    private long publishedNs;

    /// @param fromNs since when its entries have been committed and wait for kvd-apply alone
    public ApplyTurn(long fromNs) {
        this.fromNs = fromNs;
    }

    /// Ends the turn.
    public void published(long nowNs) {
        publishedNs = nowNs;
    }

    void addTo(StageTimes stages) {
        stages.enter(Stage.APPLY, fromNs);
        stages.enter(Stage.WAITING, publishedNs);
    }
}
