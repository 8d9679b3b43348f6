package kv.member.consensus.command;

import java.util.concurrent.atomic.AtomicLong;

/// Generates request ids in etcd's format: the low 16 bits of the member id, then 48 bits that
/// start at the process's start time in milliseconds, shifted left by 8, and count up. Ids are
/// unique among the requests in flight. Any thread.
public final class RequestIds {

    private static final int COUNTER_BITS = 48;
    private static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;
    private static final long TIME_MASK = (1L << 40) - 1;

    private final long prefix;
    private final AtomicLong counter;

    /// @param memberId id of this member
    /// @param startMs start of the process, in milliseconds since 1970
    public RequestIds(long memberId, long startMs) {
        this.prefix = memberId << COUNTER_BITS;
        this.counter = new AtomicLong((startMs & TIME_MASK) << 8);
    }

    /// Returns the number before the first id of a member that starts at this time.
    public static long first(long memberId, long startMs) {
        return memberId << COUNTER_BITS | (startMs & TIME_MASK) << 8;
    }

    /// The next id.
    public long next() {
        return prefix | (counter.incrementAndGet() & COUNTER_MASK);
    }

    /// Returns the next id for a lease, which is never negative.
    public long nextLease() {
        return next() & Long.MAX_VALUE;
    }
}
