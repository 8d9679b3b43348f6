package kv.client.access;

import java.util.List;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// A key space that shows only the keys that a user may read. A server refuses a range unless the
/// user may read all of it; this class reads the permitted parts, so that ordinary users can list
/// the folders that lead to their keys. Ranges must be in the order of their keys. Used by one
/// thread.
public final class ReadableKeys implements KeySpace {

    private final KeySpace keys;
    private final Supplier<List<KeyRange>> rights;
    private List<KeyRange> readableRanges = List.of();

    /// @param rights returns the key ranges that the user may read; called only after a server has
    ///     refused a range
    public ReadableKeys(KeySpace keys, Supplier<List<KeyRange>> rights) {
        this.keys = keys;
        this.rights = rights;
    }

    /// Creates one for ranges that are already known, so that no server has to refuse a read first.
    public static ReadableKeys narrowedTo(KeySpace keys, List<KeyRange> ranges) {
        var narrowed = new ReadableKeys(keys, () -> ranges);
        narrowed.readableRanges = ranges;
        return narrowed;
    }

    /// Whether reads were narrowed to the permitted ranges, so that keys may have been left out.
    public boolean isNarrowed() {
        return !readableRanges.isEmpty();
    }

    /// Reads the permitted parts of a range. Until reads are narrowed, a range is refused if the
    /// user may read none of its keys.
    @Override
    public RangeResponse range(RangeRequest request) {
        return range(keys, request);
    }

    private RangeResponse range(KeySpace source, RangeRequest request) {
        KeyRange range = new KeyRange(request.getKey(), request.getRangeEnd());
        if (!isNarrowed()) {
            try {
                return source.range(request);
            } catch (KvException refusal) {
                if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                    throw refusal;
                }
                List<KeyRange> permitted = rights.get();
                if (range.within(permitted).isEmpty()) {
                    throw refusal;
                }
                readableRanges = permitted;
            }
        }
        RangeResponse.Builder all = RangeResponse.newBuilder();
        range.within(readableRanges).forEach(part -> add(source, request, part, all));
        return all.build();
    }

    private static void add(
            KeySpace source, RangeRequest whole, KeyRange part, RangeResponse.Builder all) {
        boolean full = whole.getLimit() > 0 && all.getKvsCount() == whole.getLimit();
        RangeResponse found = source.range(whole.toBuilder().setKey(part.start())
                .setRangeEnd(part.end()).setCountOnly(whole.getCountOnly() || full)
                .setLimit(Math.max(0, whole.getLimit() - all.getKvsCount()))
                .setRevision(whole.getRevision() == 0
                        ? all.getHeader().getRevision() : whole.getRevision()).build());
        if (!all.hasHeader()) {
            all.setHeader(found.getHeader());
        }
        all.addAllKvs(found.getKvsList()).setCount(all.getCount() + found.getCount())
                .setMore(all.getMore() || found.getMore() || full && found.getCount() > 0);
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        return keys.txn(request);
    }

    /// The limit applies to each permitted part of a range.
    @Override
    public KeySpace withMaxResponseBytes(int bytes) {
        KeySpace bounded = keys.withMaxResponseBytes(bytes);
        return new KeySpace() {
            @Override
            public RangeResponse range(RangeRequest request) {
                return ReadableKeys.this.range(bounded, request);
            }

            @Override
            public TxnResponse txn(TxnRequest request) {
                return bounded.txn(request);
            }
        };
    }
}
