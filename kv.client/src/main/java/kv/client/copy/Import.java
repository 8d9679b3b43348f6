package kv.client.copy;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// Puts the keys of a file. An existing value is kept, unless the caller says otherwise. After an
/// interruption, the same import can be made again: it skips what is already done. Used by one
/// thread.
public final class Import {

    private final KeySpace keys;
    private final Leases leases;
    private final CopyOptions options;
    private final boolean permanent;
    private final Outcomes outcomes;
    /// Whether a lease can be used, by its id.
    private final Map<Long, Boolean> usable = new HashMap<>();

    /// @param permanent whether to put all keys without a lease
    /// @param outcomes receives the keys
    public Import(KeySpace keys, Leases leases, CopyOptions options, boolean permanent,
            Outcomes outcomes) {
        this.keys = keys;
        this.leases = leases;
        this.options = options;
        this.permanent = permanent;
        this.outcomes = outcomes;
    }

    /// Puts all keys of a file.
    ///
    /// @param update whether to replace values that have not changed since the export. Only the
    ///     user knows that this is the exported cluster: equal flags give the same id
    /// @throws IOException if the file cannot be read or is damaged
    public void run(ExportReader file, boolean update) throws IOException {
        TargetWriter writer =
                new TargetWriter(keys, options, false, outcomes, UnaryOperator.identity());
        long seen = update && options.replaceUpTo() == 0 ? seen(file) : options.replaceUpTo();
        for (Optional<KeyValue> next = file.next(); next.isPresent(); next = file.next()) {
            KeyValue pair = next.get();
            long lease = permanent ? 0 : pair.getLease();
            if (lease != 0 && !usable.computeIfAbsent(lease, id -> isUsable(id, file.ttl(id)))) {
                outcomes.add(Outcome.EXPIRED, pair.getKey());
                continue;
            }
            writer.add(new Target(pair.getKey(), pair.getValue(), lease, seen,
                    KeyValue.getDefaultInstance()));
        }
        writer.flush();
    }

    /// Returns the revision of the export, up to which values may be replaced. In another cluster
    /// it means nothing, so all existing values are kept.
    private long seen(ExportReader file) {
        RangeRequest any = KeyRange.prefix(file.prefix()).request()
                .setKeysOnly(true).setLimit(1).build();
        return file.revision() > 0
                && keys.range(any).getHeader().getClusterId() == file.cluster()
                ? file.revision() : 0;
    }

    private boolean isUsable(long lease, OptionalLong ttl) {
        if (ttl.isEmpty()) {
            return leases.ttl(lease) > 0;
        }
        if (ttl.getAsLong() > 0 && !options.dryRun()) {
            leases.grant(lease, ttl.getAsLong());
        }
        return ttl.getAsLong() > 0;
    }
}
