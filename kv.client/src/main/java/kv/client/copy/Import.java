package kv.client.copy;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.history.ChangeSource;
import kv.client.history.LaterDeletions;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.leases.LockKeys;

/// Puts the keys of a file, except those of [locks][LockKeys]. An existing value is kept, unless
/// the caller says otherwise. After an interruption, the same import can be made again: it skips
/// what is already done. Used by one thread.
public final class Import {

    private final KeySpace keys;
    private final Leases leases;
    private final CopyOptions options;
    private final boolean permanent;
    private final Outcomes outcomes;
    /// The ids in the cluster by those in the file; empty for a lease that has ended.
    private final Map<Long, OptionalLong> usable = new HashMap<>();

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
    /// @throws IOException if the file cannot be read
    public void run(ImportFile file) throws IOException {
        put(file.reader(), options.replaceUpTo(), Optional.empty());
    }

    /// Puts the keys of an export that nobody has changed or deleted since. Only the user knows
    /// for certain that this is the exported cluster: equal flags give the same id.
    ///
    /// @throws IOException if the file cannot be read, or is no export of this cluster
    public void update(ImportFile file, ChangeSource changes) throws IOException {
        ExportReader export = file.reader();
        KeyRange range = KeyRange.prefix(export.prefix());
        if (export.revision() == 0 || !isOrigin(export,
                keys.range(range.request().setKeysOnly(true).setLimit(1).build()).getHeader())) {
            throw new IOException("--update needs a file that export has written for this cluster,"
                    + " to see what has changed since. Without --update, import adds the missing"
                    + " keys, and --overwrite also replaces values");
        }
        put(export, export.revision(),
                Optional.of(new LaterDeletions(keys, changes, range, export.revision())));
    }

    private static boolean isOrigin(ExportReader export, ResponseHeader cluster) {
        return cluster.getClusterId() == export.cluster()
                && cluster.getRevision() >= export.revision();
    }

    private void put(ExportReader file, long seen, Optional<LaterDeletions> deletions)
            throws IOException {
        var writer = new TargetWriter(
                keys, options, false, outcomes, UnaryOperator.identity(), deletions);
        for (Optional<KeyValue> next = file.next(); next.isPresent(); next = file.next()) {
            KeyValue pair = next.get();
            if (LockKeys.matches(pair)) {
                outcomes.add(Outcome.LOCK, pair.getKey());
                continue;
            }
            long named = permanent ? 0 : pair.getLease();
            OptionalLong lease = named == 0 || staysDeleted(pair, seen, deletions)
                    ? OptionalLong.of(named) : usable.computeIfAbsent(named, id -> lease(id, file));
            lease.ifPresentOrElse(id -> writer.add(new Target(pair.getKey(), pair.getValue(), id,
                            seen, KeyValue.getDefaultInstance(), file.isNewLease(named))),
                    () -> outcomes.add(Outcome.EXPIRED, pair.getKey()));
        }
        writer.flush();
    }

    /// The writer does not create such a key, so its lease must not return either.
    private static boolean staysDeleted(
            KeyValue pair, long seen, Optional<LaterDeletions> deletions) {
        return deletions.filter(
                later -> later.after(pair.getKey(), seen) != LaterDeletions.Answer.NO).isPresent();
    }

    private OptionalLong lease(long id, ExportReader file) {
        OptionalLong ttl = file.ttl(id);
        if (ttl.orElseGet(() -> leases.ttl(id)) <= 0) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(ttl.isEmpty() || options.dryRun() ? id
                : leases.grant(file.isNewLease(id) ? 0 : id, ttl.getAsLong()));
    }
}
