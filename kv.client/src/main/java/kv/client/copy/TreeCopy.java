package kv.client.copy;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.BoundedReads;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;
import kv.client.leases.LockKeys;

/// Copies or moves keys to other names, several in each transaction. A copy has the keys of one
/// revision. A move takes the newest value of each key, and also the keys that appear meanwhile.
/// After an interruption, either can be made again: it skips what is already done. The new keys
/// have the leases of their sources. Keys of [locks][LockKeys] are left out. Used by one thread.
///
/// @param from the beginning of the keys, or one key
/// @param to replaces it in the new keys
/// @param single whether `from` is one key
/// @param move whether to delete the sources
public record TreeCopy(ByteString from, ByteString to, boolean single, boolean move) {

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final int PAGE_KEYS = 5_000;
    private static final int MAX_PASSES = 10;

    /// Returns why this copy is impossible: it would read again what it has written. Empty if it is
    /// possible.
    public String obstacle(KeySpace keys) {
        if (from.equals(to)) {
            return "the new name is the old one";
        }
        if (!single && to.startsWith(from)) {
            return "a tree cannot be copied into itself";
        }
        if (single || !from.startsWith(to)) {
            return "";
        }
        // For example, a/b/b/c becomes a/b/c, which is also a source.
        ByteString overlap = from.concat(from.substring(to.size()));
        return keys.range(KeyRange.prefix(overlap).request().setLimit(1).setKeysOnly(true).build())
                .getKvsCount() == 0 ? "" : "a tree cannot be copied over itself";
    }

    /// Returns the number of keys to copy.
    public long count(KeySpace keys) {
        return keys.range(sources().request().setCountOnly(true).build()).getCount();
    }

    /// Copies the keys.
    ///
    /// @param outcomes receives the new names of the keys
    public void run(KeySpace keys, CopyOptions options, Outcomes outcomes) {
        if (move) {
            move(keys, options, new TargetWriter(keys, options, true, outcomes,
                    changed -> reread(keys, changed, options), Optional.empty()));
        } else {
            copy(keys, options, new TargetWriter(
                    keys, options, false, outcomes, UnaryOperator.identity(), Optional.empty()));
        }
    }

    private void copy(KeySpace keys, CopyOptions options, TargetWriter writer) {
        Iterator<KeyValue> sources = new PagedRange(keys, sources(), 0);
        while (sources.hasNext()) {
            writer.add(target(sources.next(), options));
        }
        writer.flush();
    }

    /// A key may be renamed to a place that a pass has left behind. So each further pass moves the
    /// keys that were created since the one before it began.
    private void move(KeySpace keys, CopyOptions options, TargetWriter writer) {
        long after = 0;
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            long until = keys.range(sources().request().setKeysOnly(true).setLimit(1).build())
                    .getHeader().getRevision();
            if (!moveCreated(keys, options, writer, after, until) || single || options.dryRun()) {
                return;
            }
            after = until;
        }
        throw new KvException(StatusCode.ABORTED, "other clients keep creating keys that begin"
                + " with " + from.toStringUtf8() + ": stop them, and move the rest");
    }

    /// Moves the keys that were created between two revisions.
    ///
    /// @return whether any key to move was created after the first one
    private boolean moveCreated(
            KeySpace keys, CopyOptions options, TargetWriter writer, long after, long until) {
        // A transaction compares the source and the target of each key.
        int together = options.maxOperations() / 2;
        RangeRequest.Builder request = sources().request().setKeysOnly(true).setLimit(PAGE_KEYS);
        boolean any = false;
        while (true) {
            RangeResponse page = keys.range(request.build());
            List<KeyValue> created = page.getKvsList().stream()
                    .filter(pair -> pair.getCreateRevision() > after).toList();
            any |= !created.stream().allMatch(LockKeys::matches);
            List<ByteString> due = created.stream()
                    .filter(pair -> pair.getCreateRevision() <= until)
                    .map(KeyValue::getKey).toList();
            for (int from = 0; from < due.size(); from += together) {
                List<ByteString> some = due.subList(from, Math.min(from + together, due.size()));
                readSources(keys, some, options, writer::add);
                writer.flush();
            }
            if (!page.getMore()) {
                return any;
            }
            request.setKey(page.getKvsList().getLast().getKey().concat(ZERO));
        }
    }

    private List<Target> reread(KeySpace keys, List<Target> changed, CopyOptions options) {
        List<Target> targets = new ArrayList<>();
        readSources(keys, changed.stream().map(target -> target.source().getKey()).toList(),
                options, targets::add);
        return targets;
    }

    /// Returns the name that a source gets.
    public ByteString newName(ByteString source) {
        return to.concat(source.substring(from.size()));
    }

    /// Returns the source of a new name.
    public ByteString oldName(ByteString target) {
        return from.concat(target.substring(to.size()));
    }

    /// The keys to copy.
    public KeyRange sources() {
        return single ? KeyRange.key(from) : KeyRange.prefix(from);
    }

    /// Reads the sources of a move. Those that no longer exist are left out.
    private void readSources(
            KeySpace keys, List<ByteString> names, CopyOptions options, Consumer<Target> targets) {
        BoundedReads.each(keys, names, source -> {
            if (source.getModRevision() > 0) {
                targets.accept(target(source, options));
            }
        });
    }

    private Target target(KeyValue source, CopyOptions options) {
        // A preview has not shown what a newer source would replace.
        long seen = source.getModRevision() <= options.replaceUpTo() ? options.replaceUpTo() : 0;
        return new Target(newName(source.getKey()), source.getValue(), source.getLease(), seen,
                source, false);
    }
}
