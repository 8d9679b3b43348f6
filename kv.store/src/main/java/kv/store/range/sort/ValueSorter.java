package kv.store.range.sort;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.schema.KeyValueCodec;

/// Sorts rows by their values, of which only a few MiB are in memory at a time: it sorts *runs* of
/// successive keys, and then merges the runs, for which it reads their rows again.
final class ValueSorter implements Sorter {

    /// Heap memory that a row takes in addition to its bytes.
    private static final int OBJECT_BYTES = 96;

    private final Rows rows;
    private final boolean keysOnly;
    private final int size;
    private final Value after;
    private final Comparator<Value> order;
    private final Deque<List<Place>> runs = new ArrayDeque<>();
    private final List<Value> run = new ArrayList<>();
    private long runBytes;
    private long largestBytes = OBJECT_BYTES;
    /// Number of rows in all runs.
    private int held;
    private int position;

    /// The value of a row, as a range of an array.
    private record Value(Place place, byte[] array, int from, int to) {

        Value(Place place, Slice row, KeyValueCodec.Fields fields) {
            this(place, row.array(), fields.valueOffset(),
                    fields.valueOffset() + fields.valueSize());
        }

        int compareBytes(Value other) {
            return Arrays.compareUnsigned(array, from, to, other.array, other.from, other.to);
        }
    }

    /// The next row of a run, and the rows after it.
    private record Head(Value value, Iterator<Place> rest) {
    }

    ValueSorter(RangeRequest request, Rows rows, int size, Place after) {
        this.rows = rows;
        this.size = size;
        this.after = after == null ? null : read(after);
        keysOnly = request.getKeysOnly();
        order = Sorter.directed(Value::compareBytes, request)
                .thenComparingInt(value -> value.place().position());
    }

    @Override
    public int add(Hit hit) {
        Slice row = rows.read(hit.main(), hit.sub());
        KeyValueCodec.Fields fields = fields(row);
        var place = new Place(position++, 0, hit.main(), hit.sub(),
                keysOnly ? hit.sizeWithoutValue() : row.length());
        var value = new Value(place, row, fields);
        if (after == null || order.compare(after, value) < 0) {
            hold(value, row.length() + OBJECT_BYTES);
        }
        return place.sizeBytes();
    }

    private void hold(Value value, int heapBytes) {
        run.add(value);
        held++;
        runBytes += heapBytes;
        largestBytes = Math.max(largestBytes, heapBytes);
        if (runBytes >= VALUE_BYTES) {
            endRun();
            if (held / 2 >= size) {
                held = sorted().size();
            }
        }
    }

    private void endRun() {
        run.sort(order);
        if (!run.isEmpty()) {
            runs.add(run.stream().limit(size).map(Value::place).toList());
        }
        run.clear();
        runBytes = 0;
    }

    @Override
    public List<Place> sorted() {
        endRun();
        while (runs.size() > 1) {
            // A merge holds one row of each run, so runs of large rows need several merges.
            runs.add(merge(Math.clamp(VALUE_BYTES / largestBytes, 2, runs.size())));
        }
        return runs.isEmpty() ? List.of() : runs.getFirst();
    }

    /// Removes the first runs and returns them as one.
    private List<Place> merge(int count) {
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::value, order));
        for (int i = 0; i < count; i++) {
            addHead(heads, runs.remove().iterator());
        }
        List<Place> merged = new ArrayList<>();
        while (!heads.isEmpty() && merged.size() < size) {
            Head next = heads.remove();
            merged.add(next.value().place());
            addHead(heads, next.rest());
        }
        return merged;
    }

    private void addHead(PriorityQueue<Head> heads, Iterator<Place> rest) {
        if (rest.hasNext()) {
            heads.add(new Head(read(rest.next()), rest));
        }
    }

    private Value read(Place place) {
        Slice row = rows.read(place.main(), place.sub());
        return new Value(place, row, fields(row));
    }

    private static KeyValueCodec.Fields fields(Slice row) {
        return KeyValueCodec.readStored(row.array(), row.offset(), row.length());
    }
}
