package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Watch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Future;

/// The keys of one lock or election, as Go's `concurrency` names them: the name, a slash and the
/// lease in hexadecimal. The oldest key is granted. Its spare leases belong to the loop.
final class KeyQueue {

    /// How long a lease without a key is kept for the next ticket, which saves that one a write.
    private static final Duration SPARE_TIME = Duration.ofSeconds(1);

    final KV kv;
    final Lease leases;
    final Watch watches;
    final String name;
    final ByteSequence prefix;
    final Duration ttl;
    private final Deque<Spare> spares = new ArrayDeque<>();

    private record Spare(RenewedLease lease, Future<?> revocation) {
    }

    KeyQueue(Client client, String name, Duration ttl) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a lock or election needs a name");
        }
        this.kv = client.getKVClient();
        this.leases = client.getLeaseClient();
        this.watches = client.getWatchClient();
        this.name = name;
        this.prefix = ByteSequence.from(name + "/", UTF_8);
        this.ttl = RenewedLease.checkTtl(ttl);
    }

    ByteSequence keyOf(RenewedLease lease) {
        return prefix.concat(ByteSequence.from(Long.toHexString(lease.id()), UTF_8));
    }

    /// Keeps a lease whose key is deleted, and whose requests have all been answered.
    void keepSpare(RenewedLease lease) {
        lease.onLoss(() -> { });
        spares.push(new Spare(lease, Loop.after(SPARE_TIME, () -> {
            spares.removeIf(spare -> spare.lease() == lease);
            lease.revoke(() -> { });
        })));
    }

    Optional<RenewedLease> takeSpare() {
        Spare spare = spares.poll();
        if (spare == null || !spare.lease().isAlive()) {
            return Optional.empty();
        }
        spare.revocation().cancel(false);
        return Optional.of(spare.lease());
    }
}
