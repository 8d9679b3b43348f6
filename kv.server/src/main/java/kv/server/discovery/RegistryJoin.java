package kv.server.discovery;

import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import kv.member.log.Log;
import kv.server.discovery.Registry.Entry;
import kv.server.discovery.Registry.Refused;
import kv.server.discovery.Registry.Unavailable;

/// Registers a member and waits until the cluster is complete. Repeats failed calls without a
/// limit, with pauses of up to 256 seconds.
final class RegistryJoin {

    private static final Log LOG = Log.of(RegistryJoin.class);
    private static final int MOST_DOUBLINGS = 8;
    private static final long POLL_MS = 500;

    private final Registry registry;
    private final LongConsumer pauseMs;
    private int retries;

    /// @param pauseMs waits for a number of milliseconds
    RegistryJoin(Registry registry, LongConsumer pauseMs) {
        this.registry = registry;
        this.pauseMs = pauseMs;
    }

    /// Registers the member.
    ///
    /// @param id the member's id in hexadecimal
    /// @param member `name=url`, once for each of its URLs
    /// @return all initial members in the format of `--initial-cluster`
    /// @throws Refused if the registry is unusable or the cluster has other members already
    String join(String id, String member) {
        int size = repeated("cluster status check", registry::size);
        place(id, size, repeated("cluster status check", registry::entries));
        repeated("register member itself", () -> {
            registry.register(id, member);
            return true;
        });
        LOG.info("register member itself successfully", "memberKey", id, "memberInfo", member);
        return complete(size, entries -> place(id, size, entries));
    }

    /// Waits until the cluster is complete, without joining it.
    ///
    /// @return all initial members in the format of `--initial-cluster`
    /// @throws Refused if the registry is unusable
    String members() {
        int size = repeated("cluster status check", registry::size);
        return complete(size, entries -> first(size, entries));
    }

    private String complete(int size, UnaryOperator<List<Entry>> members) {
        List<Entry> found = members.apply(repeated("cluster status check", registry::entries));
        LOG.info("waiting for peers from discovery service",
                "clusterSize", size, "found-peers", found.size());
        while (found.size() < size) {
            pauseMs.accept(POLL_MS);
            found = members.apply(repeated("waiting for other nodes", registry::entries));
        }
        LOG.info("found all needed peers from discovery service",
                "clusterSize", size, "found-peers", found.size());
        return found.stream().map(Entry::member).collect(Collectors.joining(","));
    }

    /// Returns the members that belong to the cluster: the first `size` ones that have registered.
    private static List<Entry> first(int size, List<Entry> entries) {
        return entries.stream().sorted(Comparator.comparingLong(Entry::order))
                .limit(size).toList();
    }

    /// Returns the members that belong to the cluster, if this member is or can still be one of
    /// them.
    ///
    /// @throws Refused if the cluster is complete without this member
    private static List<Entry> place(String id, int size, List<Entry> entries) {
        List<Entry> first = first(size, entries);
        if (first.size() == size && first.stream().noneMatch(entry -> entry.id().equals(id))) {
            throw new Refused(Refused.FULL);
        }
        return first;
    }

    private <T> T repeated(String step, Supplier<T> call) {
        while (true) {
            try {
                T result = call.get();
                retries = 0;
                return result;
            } catch (Unavailable e) {
                retries++;
                long backoffMs = 1_000L << Math.min(retries, MOST_DOUBLINGS);
                LOG.warn("retry connecting to discovery service", "reason", step,
                        "error", e.getMessage(), "backoff-ms", backoffMs);
                pauseMs.accept(backoffMs);
            }
        }
    }
}
