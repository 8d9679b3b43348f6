package kv.member.upkeep;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.store.mvcc.LiveKeyChecksums.Sample;

/// The HTTP page on the peer port with a member's samples for the [LiveKeyComparison]. Immutable.
///
/// The page is a JSON array of rows. The first row has the ids of the cluster and the member, and
/// the member's [DataMark], which kvd 0.10.0 neither sends nor reads. Each further row has the
/// index, the revision, the number of keys and the checksum of one sample.
public final class LiveKeysPage {

    /// The path of the page. A release that computes another checksum must use another path.
    public static final String PATH = "/members/live-keys";

    static final LiveKeysPage EMPTY = new LiveKeysPage(DataMark.NONE, List.of());

    private static final Gson GSON = new Gson();
    private static final int ID_FIELD_COUNT = 2;
    private static final int SAMPLE_FIELD_COUNT = 4;

    private final DataMark mark;
    private final List<Sample> samples;

    LiveKeysPage(DataMark mark, List<Sample> samples) {
        this.mark = mark;
        this.samples = samples;
    }

    DataMark mark() {
        return mark;
    }

    List<Sample> samples() {
        return samples;
    }

    String format(long clusterId, long memberId) {
        List<long[]> rows = new ArrayList<>();
        rows.add(new long[] {clusterId, memberId, mark.code});
        for (Sample sample : samples) {
            rows.add(new long[] {
                sample.index(), sample.revision(), sample.keyCount(), sample.checksum()});
        }
        return GSON.toJson(rows);
    }

    /// Returns no page if the text is malformed, or if a server other than the expected member has
    /// responded.
    static Optional<LiveKeysPage> parse(long clusterId, long memberId, String text) {
        long[][] rows;
        try {
            rows = GSON.fromJson(text, long[][].class);
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
        if (rows == null || rows.length == 0 || !hasFields(rows[0], ID_FIELD_COUNT)
                || rows[0][0] != clusterId || rows[0][1] != memberId) {
            return Optional.empty();
        }
        List<Sample> samples = new ArrayList<>();
        for (int i = 1; i < rows.length; i++) {
            long[] row = rows[i];
            if (!hasFields(row, SAMPLE_FIELD_COUNT)) {
                return Optional.empty();
            }
            samples.add(new Sample(row[0], row[1], row[2], row[3]));
        }
        return Optional.of(new LiveKeysPage(rows[0].length > ID_FIELD_COUNT
                ? DataMark.of(rows[0][ID_FIELD_COUNT]) : DataMark.NONE, samples));
    }

    private static boolean hasFields(long[] row, int count) {
        return row != null && row.length >= count;
    }
}
