package kv.client.leases;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.access.ReadableKeys;
import kv.client.call.Caller;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;

/// Finds the leases that a user may see, by their IDs and their keys.
///
/// A cluster lists its leases only for a user who may read the keys of all of them. Other users get
/// the leases of the keys that they may read. Used by one thread, which blocks.
public final class LeaseSearch {

    /// The number of leases that are requested in parallel.
    private static final int BATCH = 200;
    private static final int MAX_LEASES_OF_KEYS = 10_000;

    private final Caller caller;
    private final LeaseReader reader;
    private final Supplier<List<KeyRange>> rights;
    private final BooleanSupplier isTimeUp;
    /// A key that the user may read, for each lease that was found through the keys.
    private final Map<Long, ByteString> readableKeys = new LinkedHashMap<>();
    private boolean narrowed;
    private boolean complete = true;

    /// What a search has found.
    ///
    /// @param total the number of leases among which it has searched
    /// @param leases the matches, those with the least time first
    /// @param complete whether there are no further matches
    /// @param narrowed whether it has searched only the leases of the keys that the user may read
    public record Result(int total, List<LeaseView> leases, boolean complete, boolean narrowed) {
    }

    /// @param rights returns the ranges that the user may read; called only after a refusal
    /// @param isTimeUp ends the search early
    public LeaseSearch(Caller caller, Supplier<List<KeyRange>> rights, BooleanSupplier isTimeUp) {
        this.caller = caller;
        this.reader = new LeaseReader(caller);
        this.rights = rights;
        this.isTimeUp = isTimeUp;
    }

    /// Runs the search. IDs count with the leading zeros that kvsh prints. A longer text
    /// finds the decimal ID of JSON output.
    ///
    /// @param digits what the ID must contain
    /// @param text what the ID or one of the keys must contain
    /// @throws KvException if the leases cannot be read
    public Result find(String digits, String text, int limit) {
        List<Long> all = ids().stream().filter(id -> contains(id, digits)).toList();
        // Matching IDs come first, so that no limit hides them.
        List<Long> ids = Stream.concat(all.stream().filter(id -> contains(id, text)),
                all.stream().filter(id -> !contains(id, text))).toList();
        List<LeaseView> found = new ArrayList<>();
        int next = 0;
        while (next < ids.size() && found.size() < limit
                && (next == 0 || !isTimeUp.getAsBoolean())) {
            List<Long> batch = ids.subList(next, Math.min(next + BATCH, ids.size()));
            reader.leases(batch).stream().map(this::withReadableKey)
                    .filter(lease -> !lease.expired() && matches(lease, text)).forEach(found::add);
            next += batch.size();
        }
        return new Result(ids.size(), found.stream().limit(limit)
                .sorted(Comparator.comparing(LeaseView::remainingSeconds)).toList(),
                complete && next == ids.size() && found.size() <= limit, narrowed);
    }

    private static boolean contains(long id, String digits) {
        String typed = digits.strip().toLowerCase(Locale.ROOT);
        String hex = HexFormat.of().toHexDigits(id);
        return typed.length() > hex.length()
                ? typed.equals(Long.toString(id)) : hex.contains(typed);
    }

    private static boolean matches(LeaseView lease, String text) {
        return contains(lease.id(), text)
                || lease.keys().stream().anyMatch(key -> key.toStringUtf8().contains(text));
    }

    private List<Long> ids() {
        try {
            return reader.ids();
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            narrowed = true;
            return idsOfReadableKeys();
        }
    }

    /// Reads the values too, because a read of only keys has no leases since etcd 3.7.
    private List<Long> idsOfReadableKeys() {
        var pairs = new PagedRange(
                ReadableKeys.narrowedTo(KeySpace.of(caller), rights.get()), ByteString.EMPTY, 0);
        while (complete && pairs.hasNext()) {
            KeyValue pair = pairs.next();
            if (pair.getLease() != 0) {
                readableKeys.putIfAbsent(pair.getLease(), ByteString.copyFrom(
                        pair.getKey().asReadOnlyByteBuffer()));
            }
            complete = readableKeys.size() < MAX_LEASES_OF_KEYS && !isTimeUp.getAsBoolean();
        }
        return List.copyOf(readableKeys.keySet());
    }

    /// The cluster refuses the keys of a lease unless the user may read all of them.
    private LeaseView withReadableKey(LeaseView lease) {
        if (lease.refusal().isEmpty()) {
            return lease;
        }
        return new LeaseView(lease.id(), lease.grantedSeconds(), lease.remainingSeconds(),
                Optional.ofNullable(readableKeys.get(lease.id())).stream().toList(),
                lease.refusal());
    }
}
