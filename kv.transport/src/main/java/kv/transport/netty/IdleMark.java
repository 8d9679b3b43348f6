package kv.transport.netty;

import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;

/// Marks a connection that only waits for another request, so that a full listener may close it.
/// Its client then opens a new one when it needs it. Any thread.
public final class IdleMark {

    /// The number of calls of [#age] since the connection was marked idle; null if it is not
    /// marked.
    private static final AttributeKey<Integer> AGE = AttributeKey.valueOf(IdleMark.class, "age");

    private IdleMark() {
    }

    /// Marks the connection as idle. Called when all its responses have been sent.
    public static void set(Channel channel) {
        channel.attr(AGE).set(0);
    }

    /// Removes the idle mark. Called when the connection is in use again.
    public static void clear(Channel channel) {
        channel.attr(AGE).set(null);
    }

    /// Increments the age of the connection's idle mark, and returns the new age; 0 if the
    /// connection is not marked.
    public static int age(Channel channel) {
        Attribute<Integer> mark = channel.attr(AGE);
        Integer age = mark.get();
        return age != null && mark.compareAndSet(age, age + 1) ? age + 1 : 0;
    }
}
