package kv.store.range;

import kv.api.pb.etcdserverpb.RangeRequest;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;

/// The filters of a range request by create and mod revision. The bounds are inclusive; 0 means
/// that there is no bound.
record RangeFilter(long minMod, long maxMod, long minCreate, long maxCreate) {

    static boolean asked(RangeRequest request) {
        return request.getMinModRevision() != 0 || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0 || request.getMaxCreateRevision() != 0;
    }

    static RangeFilter of(RangeRequest request) {
        return new RangeFilter(request.getMinModRevision(), request.getMaxModRevision(),
                request.getMinCreateRevision(), request.getMaxCreateRevision());
    }

    boolean keeps(Hit hit) {
        return within(hit.main(), minMod, maxMod) && within(hit.create(), minCreate, maxCreate);
    }

    /// Returns the next key that the filter keeps. An earlier pass must have found that there is
    /// one.
    Hit findAgain(IndexCursor cursor, long at) {
        while (cursor.next()) {
            Hit hit = cursor.at(at);
            if (hit != null && keeps(hit)) {
                return hit;
            }
        }
        throw new InconsistentStore("The index has fewer keys at revision " + at
                + " than before. Next: report it.");
    }

    private static boolean within(long revision, long min, long max) {
        return (min == 0 || revision >= min) && (max == 0 || revision <= max);
    }
}
