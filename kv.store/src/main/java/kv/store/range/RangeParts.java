package kv.store.range;

import java.util.List;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.EncodedMessage;
import kv.api.spi.storage.Slice;

/// The response to a large range request, read in parts while it is sent. Its length is known
/// before the first part. The parts are messages whose encodings, one after the other, are the
/// encoding of the whole response. One thread at a time.
///
/// The response contains one revision. A compaction that would remove it waits while the response
/// is being sent, but at most for a minute, see [Pins#keep]; after that, [#next] fails. Between two
/// parts nothing else is held, neither a state nor rows. The first parts are small and later ones
/// larger, because a large one takes less time for each byte, but many clients may read nothing.
public final class RangeParts implements RangeAnswer {

    private static final int FIRST_BYTES = 64 << 10;
    private static final int LARGEST_BYTES = 1 << 20;

    private final Supplier<KeyReads> newest;
    private final RangeSelection selection;
    /// The memory of the selection and of one part; unlimited if the selection is small.
    private ReadBudget held = ReadBudget.UNLIMITED;
    private final long at;
    private final long revision;
    private Pins.Kept kept;
    private long left;
    private int usualBytes = FIRST_BYTES;
    private boolean begun;

    /// @param newest returns the newest state
    /// @param reads the state from which the rows were selected, in which `at` is pinned
    /// @param at the revision of the request
    RangeParts(Supplier<KeyReads> newest, KeyReads reads, RangeSelection selection, long at) {
        this.newest = newest;
        this.selection = selection;
        this.at = at;
        revision = reads.revision();
        left = selection.rowCount();
        kept = reads.pins().keep(at);
    }

    /// Called before the parts are read. A large selection keeps its memory until [#close]. It then
    /// also reserves that of a part, because it must not wait while it holds memory.
    void outlive(ReadBudget budget, boolean scarce) {
        budget.takeUncapped(2L * selection.longestKey());
        if (budget.holdsSharedMemory()) {
            budget.takeUncapped(
                    Math.min(rowBytes(), Math.max(LARGEST_BYTES, selection.longestRow())));
            budget.keepBeyondRead();
            held = budget;
        }
        if (scarce) {
            selection.rows().shrink();
        }
    }

    /// The store's revision at the time of the read.
    public long revision() {
        return revision;
    }

    /// Number of keys in the range, without limit and filters.
    public long count() {
        return selection.count();
    }

    /// Number of keys in the response.
    public long rowCount() {
        return selection.rowCount();
    }

    /// Size of the response's fields that contain the rows.
    public long rowBytes() {
        return selection.rowBytes();
    }

    /// Length of the whole response in bytes.
    ///
    /// @param header the header that the first part will have
    public long sizeBytes(ResponseHeader header) {
        return selection.rowBytes()
                + part(List.of(), true).encode(header).sizeBytes();
    }

    /// Reads all rows at once, instead of in parts. The caller closes the budget.
    ///
    /// @throws KvException if they exceed the [ReadBudget], or if the revision was compacted
    public RangeResult whole(ReadBudget budget) {
        KeyReads reads = KeyReads.pinned(newest, at);
        try {
            return whole(reads, budget);
        } finally {
            reads.pins().unpin(at);
        }
    }

    /// Reads all rows from a state in which the revision is pinned.
    RangeResult whole(KeyReads reads, ReadBudget budget) {
        return part(selection.whole(reads, budget).kvs(), true);
    }

    /// Whether all parts were read.
    public boolean done() {
        return left == 0;
    }

    /// How long it will take to read the next part.
    public RangeSize nextSize() {
        return selection.rows().nextTakesLong() ? RangeSize.of(count()) : RangeSize.SMALL;
    }

    /// Reads the next part. May read from disk.
    ///
    /// @param header the response's header, for the first part
    /// @param maxBytes maximum size of the part, unless a single row is larger
    /// @throws KvException if the revision was compacted
    public EncodedMessage<RangeResponse> next(
            ResponseHeader header, int maxBytes, ReadBudget budget) {
        ResponseHeader first = begun ? null : header;
        List<Slice> kvs = rows(maxBytes, budget);
        return part(kvs, done()).encode(first);
    }

    /// Reads the rows of the next part, for a response of another form.
    ///
    /// @param maxBytes maximum size of the rows, unless a single one is larger
    /// @throws KvException if the revision was compacted
    public List<Slice> rows(int maxBytes, ReadBudget budget) {
        int partBytes = Math.min(usualBytes, maxBytes);
        if (held == ReadBudget.UNLIMITED) {
            budget.takeUncapped(Math.max(partBytes, selection.longestRow()));
        }
        begun = true;
        KeyReads reads = KeyReads.pinned(newest, at);
        if (!kept.in(reads.pins())) {
            kept.close();
            kept = reads.pins().keep(at);
        }
        try {
            List<Slice> kvs = selection.rows().next(reads, partBytes);
            if (reads.responses().scarce()) {
                selection.rows().shrink();
            }
            usualBytes = Math.min(2 * usualBytes, LARGEST_BYTES);
            left -= kvs.size();
            if (!done()) {
                reads.rows().engine().readAhead(listBytes());
            }
            return kvs;
        } finally {
            reads.pins().unpin(at);
        }
    }

    /// An estimate for all pages of the list, if this page is large enough to stand for them.
    private long listBytes() {
        return rowBytes() < RangeChunks.TRUSTED_BYTES || !selection.more()
                ? rowBytes() : rowBytes() / rowCount() * count();
    }

    private RangeResult part(List<Slice> kvs, boolean last) {
        return new RangeResult(
                kvs, last ? selection.count() : 0, last && selection.more(), revision);
    }

    /// Lets compaction remove the revision, and releases the memory.
    @Override
    public void close() {
        kept.close();
        held.close();
    }
}
