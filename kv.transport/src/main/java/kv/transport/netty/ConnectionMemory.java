package kv.transport.netty;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.spi.memory.Holdings;
import kv.api.spi.memory.Refusals;

/// The heap for the connections of several listeners, and for their streams. Any thread.
///
/// Connections and streams have separate limits, so that idle clients cannot take the streams of
/// busy clients, and leaked streams keep no client from connecting. There are no limits before the
/// first [#resize].
public final class ConnectionMemory {

    /// The heap of an idle watch stream without its watchers.
    public static final int STREAM_BYTES = 1536;
    /// Usage may exceed a limit by the limit divided by this number before connections are closed,
    /// so that a limit that varies a little closes nothing.
    private static final int TOLERANCE_DIVISOR = 16;
    private static final String LOCAL_CLIENT = "a local client";
    private static final AttributeKey<Account> ACCOUNT =
            AttributeKey.valueOf(ConnectionMemory.class, "account");

    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();
    private final AtomicLong nextAccountNumber = new AtomicLong();
    private final AtomicLong connectionBytes = new AtomicLong();
    private final AtomicLong streamCount = new AtomicLong();
    private final Holdings holdings = new Holdings();
    private final Refusals streamRefusals = new Refusals(this::connectionWithMostStreams);
    private volatile long maxConnectionBytes = Long.MAX_VALUE;
    private volatile long maxStreamCount = Integer.MAX_VALUE;

    /// Creates memory without limits.
    public ConnectionMemory() {
    }

    /// Counts a connection until its channel closes.
    ///
    /// @param evict closes the connection when its memory is needed; runs in [#resize]
    public void add(Channel channel, long bytes, Runnable evict) {
        var account = new Account(channel, bytes, evict);
        channel.attr(ACCOUNT).set(account);
        accounts.add(account);
        holdings.add(account.holder, 1);
        connectionBytes.addAndGet(bytes);
        channel.closeFuture().addListener(closed -> {
            accounts.remove(account);
            holdings.remove(account.holder, 1);
            connectionBytes.addAndGet(-bytes);
        });
    }

    /// Whether a new connection leaves the room that its address must leave to other addresses, by
    /// the rule of [Holdings]. Always true without limits.
    ///
    /// @param freeCount the connections that fit into the listener, including the new connection
    public boolean leavesRoomForOthers(SocketAddress peer, long freeCount) {
        // The free room must not be negative here: an address without connections need not leave
        // any room, so it passes this check even if the listener is full.
        return maxConnectionBytes == Long.MAX_VALUE || holdings.admits(
                holder(peer), Math.max(0, freeCount - 1), holdings.total() + freeCount);
    }

    /// Whether a connection has the address that all programs on this machine get by default. To
    /// refuse that address would also lock out kvsh, the console and probes.
    public static boolean hasAddressOfThisMachine(Channel channel) {
        if (channel.remoteAddress() instanceof InetSocketAddress remote && !remote.isUnresolved()
                && channel.localAddress() instanceof InetSocketAddress local) {
            return remote.getAddress().equals(InetAddress.getLoopbackAddress())
                    || remote.getAddress().equals(local.getAddress());
        }
        return true;
    }

    private static String holder(SocketAddress peer) {
        return peer instanceof InetSocketAddress remote && !remote.isUnresolved()
                ? "address " + NetUtil.toAddressString(remote.getAddress()) : LOCAL_CLIENT;
    }

    /// The connections that were closed, or had to wait, for lack of room.
    public Refusals connectionRefusals() {
        return holdings.refusals();
    }

    /// The streams that were refused for lack of room.
    public Refusals streamRefusals() {
        return streamRefusals;
    }

    private Optional<String> connectionWithMostStreams() {
        return accounts.stream().max(Comparator.comparingInt(account -> account.streams))
                .map(account -> account.peer instanceof InetSocketAddress remote
                        ? "connection " + NetUtil.toSocketAddressString(remote) : LOCAL_CLIENT);
    }

    /// The account of a connection; without limits if the channel was never [added][#add].
    public static Account accountOf(Channel channel) {
        Account account = channel.attr(ACCOUNT).get();
        return account != null ? account
                : new ConnectionMemory().new Account(channel, 0, channel::close);
    }

    /// The heap that is left for further connections; negative above the limit.
    public long freeConnectionBytes() {
        return maxConnectionBytes - connectionBytes.get();
    }

    /// The heap that the connections take, without their further streams.
    public long usedConnectionBytes() {
        return connectionBytes.get();
    }

    /// The heap that the streams of [#streamCount()] take.
    public long usedStreamBytes() {
        return streamCount() * STREAM_BYTES;
    }

    /// The streams that are counted in all accounts.
    public long streamCount() {
        return streamCount.get();
    }

    /// The streams that any connection may draw from. Half as many again fit into the memory, as a
    /// reserve for connections with few streams.
    public long streamPoolSize() {
        return maxStreamCount * 2 / 3;
    }

    /// Sets the limits. If the usage is clearly above a limit, evicts connections down to that
    /// limit. A remote address with more than a tenth of the room gets no such tolerance, and must
    /// free the last tenth again, or no other address could connect.
    public void resize(long connectionLimitBytes, long streamLimitBytes) {
        maxConnectionBytes = connectionLimitBytes;
        maxStreamCount = streamLimitBytes / STREAM_BYTES;
        long excessBytes = -freeConnectionBytes();
        long excessStreams = streamCount() - maxStreamCount;
        // One kind at a time, because an evicted connection also frees its streams.
        boolean evicted = excessBytes > 0 && evictNewestOfLargestHolders(excessBytes);
        if (!evicted && excessStreams > maxStreamCount / TOLERANCE_DIVISOR) {
            evictThoseWithMostStreams(excessStreams);
        }
    }

    /// Ranks each connection by how many older connections its address has.
    private boolean evictNewestOfLargestHolders(long excessBytes) {
        boolean clearExcess = excessBytes > maxConnectionBytes / TOLERANCE_DIVISOR;
        // A small excess can last, so the usual result is an empty list that needs no sorting.
        List<Account> oldestFirst = accounts.stream().filter(account -> account.bytes > 0
                        && (clearExcess || holdsMany(account, holdings.amountOf(account.holder))))
                .sorted(Comparator.comparingLong(account -> account.number)).toList();
        Map<String, Long> countsByHolder = new HashMap<>();
        List<Candidate> candidates = new ArrayList<>();
        for (Account account : oldestFirst) {
            long rank = countsByHolder.merge(account.holder, 1L, Long::sum);
            if (holdsMany(account, rank)) {
                candidates.add(
                        new Candidate(account, rank, account.bytes, excessBytes + tenthBytes()));
            } else if (clearExcess) {
                candidates.add(new Candidate(account, rank, account.bytes, excessBytes));
            }
        }
        // The sort by rank is stable, so the newest of equal ranks is evicted first.
        Collections.reverse(candidates);
        return evict(candidates, connectionRefusals());
    }

    /// Whether the account has a remote address, and so many of its kind exceed a tenth.
    private boolean holdsMany(Account account, long connectionCount) {
        return !account.local && connectionCount * account.bytes > tenthBytes();
    }

    private long tenthBytes() {
        return maxConnectionBytes / 10;
    }

    private void evictThoseWithMostStreams(long excessStreams) {
        List<Candidate> candidates = new ArrayList<>();
        for (Account account : accounts) {
            int streams = account.streams;
            if (streams > 0) {
                candidates.add(new Candidate(account, streams, streams, excessStreams));
            }
        }
        evict(candidates, streamRefusals);
    }

    /// @return whether any connection was evicted
    private static boolean evict(List<Candidate> candidates, Refusals refusals) {
        candidates.sort(Comparator.comparingLong(Candidate::rank).reversed());
        long freed = 0;
        for (Candidate candidate : candidates) {
            if (freed < candidate.goal()) {
                freed += candidate.usage();
                refusals.record();
                candidate.account().evict.run();
            }
        }
        return freed > 0;
    }

    /// A copy of an account's numbers, which must not change during the sort.
    ///
    /// @param rank the highest is evicted first
    /// @param goal this candidate is spared if the eviction has already freed this much
    private record Candidate(Account account, long rank, long usage, long goal) {
    }

    /// One connection's use of the memory. Confined to the connection's event loop.
    public final class Account {

        private final long number = nextAccountNumber.getAndIncrement();
        private final SocketAddress peer;
        private final String holder;
        private final boolean local;
        private final long bytes;
        private final Runnable evict;
        private volatile int streams;

        private Account(Channel channel, long bytes, Runnable evict) {
            this.peer = channel.remoteAddress();
            this.holder = holder(peer);
            this.local = hasAddressOfThisMachine(channel);
            this.bytes = bytes;
            this.evict = evict;
        }

        /// The memory that this connection shares with the others.
        public ConnectionMemory memory() {
            return ConnectionMemory.this;
        }

        /// Sets the number of streams that the connection's own bytes do not cover. The protocol
        /// must set 0 when the connection ends.
        public void setStreamCount(int count) {
            if (count != streams) {
                streamCount.addAndGet(count - streams);
                streams = count;
            }
        }
    }
}
