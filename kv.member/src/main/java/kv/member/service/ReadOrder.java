package kv.member.service;

import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Chooses which of a client's waiting reads comes next. Not thread-safe.
///
/// Normally the oldest does, which serves a whole burst if that is possible at all. But once the
/// queue is longer than the client's deadlines, the oldest read is always about to expire, and
/// serving it helps nobody. So when a client has given up a read, its newest reads come first,
/// until none waits. The excess then expires in the queue at no cost.
///
/// Meanwhile a read that can wait longer than the newest one, such as a read without a deadline,
/// gets every second turn as soon as it is the oldest.
final class ReadOrder {

    /// The clients that have given up a read, each with whether its last turn went to the oldest.
    private final Map<String, Boolean> overloaded = new HashMap<>();

    /// Called when a client that has waiting reads has given up another one.
    void onGivenUp(String client) {
        overloaded.putIfAbsent(client, false);
    }

    /// Removes the next read from those of one client, which has at least one.
    ReadLane.Task takeNext(Deque<ReadLane.Task> reads) {
        ReadLane.Task first = reads.getFirst();
        boolean newest = !first.begun() && !first.call().cancelled()
                && overloaded.containsKey(first.client()) && !oldestHasTurn(first, reads.getLast());
        if (reads.size() == 1) {
            overloaded.remove(first.client());
        }
        return newest ? reads.removeLast() : reads.removeFirst();
    }

    private boolean oldestHasTurn(ReadLane.Task oldest, ReadLane.Task newest) {
        boolean canWaitLonger = oldest.call().deadlineNs() >= newest.call().deadlineNs();
        return overloaded.merge(oldest.client(), false, (last, unused) -> canWaitLonger && !last);
    }
}
