package kv.admin.locks;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kv.admin.cluster.Rights;
import kv.admin.cluster.SearchTime;
import kv.admin.frame.Area;
import kv.admin.frame.Blob;
import kv.admin.frame.Call;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Visit;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeySpace;
import kv.client.leases.LockQueueView;
import kv.client.leases.LockSearch;

/// The page `locks`. Immutable.
///
/// @param masks the keys whose values are left out
public record LocksArea(Masks masks) {

    private static final int MAX_LOCKS = 100;
    private static final int MAX_PLACES = 20;
    private static final int MAX_VALUE_BYTES = 200;

    /// The first locks and elections, by name.
    ///
    /// @param searched the number of keys that were looked at
    /// @param complete whether there are no others with the prefix
    /// @param narrowed whether only the keys that the user may read were looked at
    record Locks(List<Lock> locks, long searched, boolean complete, boolean narrowed) {
    }

    /// @param length the number of keys in its queue
    /// @param queue the oldest of them, in order
    record Lock(Blob name, long length, List<Place> queue) {
    }

    /// One key of a queue.
    ///
    /// @param role `holder`, `waiter`, or `foreign` for another key below the name
    /// @param lease its id in hexadecimal
    /// @param created the revision at which the key was created
    record Place(String role, Blob key, Optional<String> lease, long created, Blob value) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("locks", "Locks",
                Call.read("locks", "Lists locks and elections, with the holder and the waiters.")
                        .takes("prefix", Type.KEY, "The beginning of their keys.")
                        .returns(Locks.class, this::list));
    }

    private Locks list(Visit visit) {
        var search = new LockSearch(KeySpace.of(visit.cluster()), () -> Rights.readable(visit),
                visit.values().bytes("prefix"));
        Set<ByteString> names = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        BooleanSupplier isTimeUp = SearchTime.start();
        while (search.hasMore() && names.size() <= MAX_LOCKS && !isTimeUp.getAsBoolean()) {
            names.addAll(search.nextNames());
        }
        List<Lock> locks = names.stream().limit(MAX_LOCKS)
                .flatMap(name -> search.queue(name, MAX_PLACES).stream()).map(this::lock).toList();
        return new Locks(locks, search.searchedCount(),
                !search.hasMore() && names.size() <= MAX_LOCKS, search.isNarrowed());
    }

    private Lock lock(LockQueueView lock) {
        return new Lock(Blob.of(lock.name()), lock.length(), IntStream.range(0, lock.first().size())
                .mapToObj(position -> place(lock.role(position), lock.first().get(position)))
                .toList());
    }

    private Place place(LockQueueView.Role role, KeyValue pair) {
        return new Place(role.name().toLowerCase(Locale.ROOT), Blob.of(pair.getKey()),
                Optional.of(pair.getLease()).filter(id -> id != 0).map(Long::toHexString),
                pair.getCreateRevision(), masks.hide(pair.getKey()) ? Blob.hidden(pair.getValue())
                        : Blob.of(pair.getValue(), MAX_VALUE_BYTES));
    }
}
