package kv.member.loop;

/// Wakes a loop that may move to another thread. A call is forwarded to the thread that currently
/// runs the loop. Any thread.
public final class LoopCall implements Wakeup {

    private volatile Wakeup target;

    /// @param first wakes the loop's first thread
    public LoopCall(Wakeup first) {
        this.target = first;
    }

    /// From now on, forwards calls to another thread.
    public void redirect(Wakeup next) {
        target = next;
    }

    @Override
    public void wake() {
        target.wake();
    }
}
