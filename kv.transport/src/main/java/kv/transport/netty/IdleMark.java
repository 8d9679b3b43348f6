package kv.transport.netty;

import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;

/// Marks a connection that only waits for another request, so that a full listener may close it.
/// Its client then opens a new one when it needs it. Any thread.
public final class IdleMark {

    /// The calls of [#age] since the mark was set; null without a mark.
    private static final AttributeKey<Integer> AGE = AttributeKey.valueOf(IdleMark.class, "age");

    private IdleMark() {
    }

    /// Called when every response of the connection has been sent.
    public static void set(Channel channel) {
        channel.attr(AGE).set(0);
    }

    /// Called when the connection is in use again.
    public static void clear(Channel channel) {
        channel.attr(AGE).set(null);
    }

    /// Makes the mark older by one, and returns its age; 0 without a mark.
    public static int age(Channel channel) {
        Attribute<Integer> mark = channel.attr(AGE);
        Integer age = mark.get();
        return age != null && mark.compareAndSet(age, age + 1) ? age + 1 : 0;
    }
}
