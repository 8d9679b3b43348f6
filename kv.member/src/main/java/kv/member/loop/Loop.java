package kv.member.loop;

/// An event loop that owns some state. A thread calls [#doWork] repeatedly. All methods run on that
/// thread, so the state needs no locks.
public interface Loop {

    /// Called once before the first [#doWork].
    default void onStart() {
    }

    /// Runs one iteration: takes new input and does a bounded amount of work.
    ///
    /// @param nowNs the value of [Clock#nowNs()] at the start of the iteration
    /// @return amount of work done; 0 if there was none, so that the thread may park
    int doWork(long nowNs);

    /// The time of the next iteration that is due even without new input, such as a timeout, on the
    /// scale of [Clock#nowNs()]; [Long#MAX_VALUE] if there is none.
    default long nextDeadlineNs() {
        return Long.MAX_VALUE;
    }

    /// Called once after the last [#doWork].
    default void onClose() {
    }
}
