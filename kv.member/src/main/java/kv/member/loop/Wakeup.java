package kv.member.loop;

/// Wakes the thread of a loop. Any thread; cheap if the thread is already awake.
@FunctionalInterface
public interface Wakeup {

    /// A callback that does nothing. For simulations, which run every loop without being woken.
    Wakeup NONE = () -> { };

    /// Ensures that the loop runs another iteration after this call.
    void wake();
}
