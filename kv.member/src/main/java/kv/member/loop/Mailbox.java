package kv.member.loop;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// The input queue of a loop: any thread adds items, the owning loop takes them in order.
///
/// The queue has no limit of its own, so adding never blocks. Admission control in the services
/// limits how many requests are in progress, and thereby the queue's length.
///
/// @param <T> type of the items
public final class Mailbox<T> {

    private final ConcurrentLinkedQueue<T> queue = new ConcurrentLinkedQueue<>();
    private final Wakeup owner;
    /// Null until the mailbox is closed.
    private volatile Consumer<? super T> refusal;

    /// @param owner wakes the owning loop; called after each put
    public Mailbox(Wakeup owner) {
        this.owner = owner;
    }

    /// Adds an item and wakes the owner.
    public void put(T item) {
        queue.add(item);
        owner.wake();
        // Checked after the item is added, so either this call or close() finds the item.
        if (refusal != null) {
            drain(Integer.MAX_VALUE, refusal);
        }
    }

    /// Refuses the queued items and all that are [#put] later. For requests whose timeout would
    /// never come, because the owning loop stops.
    ///
    /// @param refusal called once for each item, on any thread
    public void close(Consumer<? super T> refusal) {
        this.refusal = refusal;
        drain(Integer.MAX_VALUE, refusal);
    }

    /// Adds an item that can wait for the owner's next turn.
    public void leave(T item) {
        queue.add(item);
    }

    /// Wakes the owner.
    public void wake() {
        owner.wake();
    }

    /// Removes and returns the next item; null if the queue is empty. Only the owning loop may call
    /// this.
    public T poll() {
        return queue.poll();
    }

    /// Removes up to `limit` items and passes each to `action`. Only the owning loop may call this.
    ///
    /// @return the number of items
    public int drain(int limit, Consumer<? super T> action) {
        int taken = 0;
        while (taken < limit) {
            T item = queue.poll();
            if (item == null) {
                break;
            }
            action.accept(item);
            taken++;
        }
        return taken;
    }

    /// Whether the queue is empty.
    public boolean isEmpty() {
        return queue.isEmpty();
    }
}
