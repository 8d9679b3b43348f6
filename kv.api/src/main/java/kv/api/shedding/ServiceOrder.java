package kv.api.shedding;

import java.util.SequencedCollection;
import java.util.function.ToLongFunction;

/// Chooses the next request of one client's queue. Not thread-safe.
///
/// Normally that is the oldest. In an overload, though, the oldest is always about to expire, and
/// serving it helps nobody. So while it cannot finish in time, the newest goes first, and the
/// excess expires in the queue at no cost.
///
/// A queue is overloaded if requests expire and its backlog outlasts a whole timeout. Expiries
/// alone prove nothing, because serving the newest causes them. The verdict holds only for the
/// requests that wait at that moment.
///
/// @param <T> type of the requests
public final class ServiceOrder<T> {

    /// A member learns a deadline late, and the response takes time too. So in an overload a
    /// request needs this part of its wait as a reserve.
    private static final double RESERVE = 1 / 8.0;
    /// A measurement visits the whole queue, so it happens only this often during a timeout.
    private static final int MEASUREMENTS_PER_TIMEOUT = 32;
    private static final long NO_TIMEOUT = Long.MAX_VALUE;

    private final ToLongFunction<T> remainingWork;
    private long arrivalCount;
    private long doneWork;
    private long measuredAtNs;
    private double nsPerWork;
    private double backlogNs;
    /// The last arrival before the backlog was found to outlast the first deadline.
    private long lastUrgentArrival;
    /// The last arrival before the queue was found overloaded.
    private long lastOverloadedArrival;
    private long turnsSinceGivenUp = Integer.MAX_VALUE;
    /// Whether requests were given up both in this turn and in one of the two before it.
    private boolean givenUpRepeatedly;

    /// A request in the queue.
    ///
    /// @param timeoutNs [Long#MAX_VALUE] for none
    /// @param priorWork the work that was done before its arrival
    public record Waiting<T>(
            T request, long arrival, long arrivalNs, long timeoutNs, long priorWork) {}

    /// @param remainingWork what a request still costs, in any unit; 0 if its client has left
    public ServiceOrder(ToLongFunction<T> remainingWork, long nowNs) {
        this.remainingWork = remainingWork;
        measuredAtNs = nowNs;
    }

    /// Returns the entry that the caller adds to the queue.
    public Waiting<T> onArrival(T request, long deadlineNs, long nowNs) {
        long timeoutNs = deadlineNs == Long.MAX_VALUE ? NO_TIMEOUT : deadlineNs - nowNs;
        return new Waiting<>(request, ++arrivalCount, nowNs, timeoutNs, doneWork);
    }

    /// Counts finished work.
    public void onProgress(long work) {
        doneWork += work;
    }

    /// Called when the client has given up a request, or its deadline has passed.
    public void onGivenUp() {
        givenUpRepeatedly |= turnsSinceGivenUp == 1 || turnsSinceGivenUp == 2;
        turnsSinceGivenUp = 0;
    }

    /// Whether all requests can finish before the first deadline, so that any order will do.
    public boolean hasSlack(SequencedCollection<Waiting<T>> queue, long nowNs) {
        measure(queue, nowNs);
        return queue.getFirst().arrival() > lastUrgentArrival;
    }

    /// Returns the first or the last entry of a queue that is not empty.
    public Waiting<T> next(SequencedCollection<Waiting<T>> queue, long nowNs) {
        measure(queue, nowNs);
        Waiting<T> first = queue.getFirst();
        double waitedNs = (nowNs - first.arrivalNs()) * (1 + RESERVE);
        double neededNs = nsPerWork * remainingWork.applyAsLong(first.request());
        double behindNs = backlogNs - neededNs;
        boolean cannotFinish = waitedNs + neededNs > first.timeoutNs();
        if (givenUpRepeatedly && cannotFinish && behindNs > first.timeoutNs()) {
            lastOverloadedArrival = arrivalCount;
        }
        // Some clients leave before their deadlines, or set none. Then the oldest is about to go.
        boolean leavesEarly =
                givenUpRepeatedly && (behindNs > waitedNs || first.timeoutNs() == NO_TIMEOUT);
        boolean sheds = leavesEarly || cannotFinish && first.arrival() <= lastOverloadedArrival;
        givenUpRepeatedly = false;
        turnsSinceGivenUp++;
        return sheds ? queue.getLast() : first;
    }

    /// The pace is that of the longest wait, so a steady queue never seems longer than it is.
    private void measure(SequencedCollection<Waiting<T>> queue, long nowNs) {
        Waiting<T> first = queue.getFirst();
        long waitedNs = nowNs - first.arrivalNs();
        if (Math.min(waitedNs, nowNs - measuredAtNs)
                <= first.timeoutNs() / MEASUREMENTS_PER_TIMEOUT) {
            return;
        }
        measuredAtNs = nowNs;
        Waiting<T> oldest = first;
        long backlog = 0;
        for (Waiting<T> waiting : queue) {
            backlog += remainingWork.applyAsLong(waiting.request());
            oldest = waiting.arrival() < oldest.arrival() ? waiting : oldest;
        }
        nsPerWork = (nowNs - oldest.arrivalNs()) / Math.max(1.0, doneWork - oldest.priorWork());
        backlogNs = backlog * nsPerWork;
        if (waitedNs + backlogNs > first.timeoutNs()) {
            lastUrgentArrival = arrivalCount;
        }
    }
}
