package kv.member.consensus;

import java.util.concurrent.Executor;
import kv.api.ErrorCode;
import kv.api.KvException;

/// A linearizable read, which waits until consensus has confirmed it.
public interface ReadRequest extends Runnable {

    /// The executor on which [#run()] or [#refuse(KvException)] is called.
    Executor loop();

    /// The time at which the read times out, from the member's clock.
    long deadlineNs();

    /// Whether the read also waits for apply. Otherwise it only needs a confirmed leader.
    default boolean needsView() {
        return true;
    }

    /// Executes the read. If it [#needsView()], the newest published one contains everything that
    /// was acknowledged before the read was requested.
    @Override
    void run();

    /// Called instead of [#run()] if the read was not confirmed in time.
    void refuse(KvException refusal);

    /// Refuses the read on its loop, because the member has stopped. Any thread.
    default void refuseAsStopped() {
        loop().execute(() -> refuse(new KvException(ErrorCode.STOPPED)));
    }
}
