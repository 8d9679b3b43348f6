package kv.store.range.sort;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.store.index.Hit;

/// Sorts rows by their keys or by a field that is in the key index, so it reads no rows.
final class FieldSorter implements Sorter {

    private final RangeRequest request;
    private final int size;
    private final Place after;
    private final Comparator<Place> order;
    private final List<Place> places = new ArrayList<>();
    /// The last row of the window so far; null until the window is full.
    private Place last;
    private int position;

    FieldSorter(RangeRequest request, int size, Place after) {
        this.request = request;
        this.size = size;
        this.after = after;
        order = Sorter.directed(Comparator.comparingLong(Place::rank), request)
                .thenComparingInt(Place::position);
    }

    @Override
    public int add(Hit hit) {
        var place = new Place(position, rank(hit), hit.main(), hit.sub(),
                request.getKeysOnly() ? hit.sizeWithoutValue() : hit.rowBytes());
        position++;
        if (ordered(after, place) && ordered(place, last)) {
            places.add(place);
        }
        if (places.size() / 2 >= size) {
            last = sorted().getLast();
        }
        return place.sizeBytes();
    }

    private boolean ordered(Place first, Place second) {
        return first == null || second == null || order.compare(first, second) < 0;
    }

    private long rank(Hit hit) {
        return switch (request.getSortTarget()) {
            case VERSION -> hit.version();
            case CREATE -> hit.create();
            case MOD -> hit.main();
            case KEY, VALUE, UNRECOGNIZED -> position;
        };
    }

    @Override
    public List<Place> sorted() {
        places.sort(order);
        places.subList(Math.min(size, places.size()), places.size()).clear();
        return places;
    }
}
