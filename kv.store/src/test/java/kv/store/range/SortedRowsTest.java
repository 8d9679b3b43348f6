package kv.store.range;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortOrder;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.store.mvcc.RandomKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sorts with windows that are smaller than the response, and compares the result with a plain
/// sort of all pairs.
class SortedRowsTest {

    private static final int KEYS = 40;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l")).build();

    /// The large values need several runs and merges.
    @ParameterizedTest
    @ValueSource(ints = {0, 900_000})
    void windowsGiveTheOrderOfOneSort(int valueBytes) {
        var random = new SplittableRandom(valueBytes);
        KeyReads reads = RandomKeys.store(random, KEYS, valueBytes);
        List<KeyValue> all =
                reads.range(ALL, reads.revision(), ReadBudget.UNLIMITED).toBuilder().getKvsList();
        for (int round = 0; round < (valueBytes == 0 ? 500 : 12); round++) {
            RangeRequest request = ALL.toBuilder()
                    .setSortTargetValue(valueBytes > 0 ? SortTarget.VALUE_VALUE : random.nextInt(5))
                    .setSortOrder(random.nextBoolean() ? SortOrder.ASCEND : SortOrder.DESCEND)
                    .setLimit(random.nextInt(KEYS)).setMinModRevision(random.nextInt(2 * KEYS))
                    .setKeysOnly(valueBytes > 0 || random.nextBoolean()).build();
            assertEquals(expected(all, request),
                    sorted(reads, request, 1 + random.nextInt(KEYS / 2)), request::toString);
        }
    }

    private static List<KeyValue> sorted(KeyReads reads, RangeRequest request, int window) {
        var rows = new SortedRows(request, reads, reads.revision(), ReadBudget.UNLIMITED, window);
        reads.collect(Interval.of(ALL.getKey(), ALL.getRangeEnd()), reads.revision(), KEYS).stream()
                .filter(RangeFilter.of(request)::keeps).forEach(rows::add);
        long sizeBytes = rows.end(reads);
        List<KeyValue> pairs = Stream.generate(() -> rows.next(reads, 1_000))
                .takeWhile(part -> !part.isEmpty())
                .flatMap(List::stream).map(RangeResult::message).toList();
        assertEquals(
                RangeResponse.newBuilder().addAllKvs(pairs).build().getSerializedSize(), sizeBytes);
        return pairs;
    }

    private static List<KeyValue> expected(List<KeyValue> all, RangeRequest request) {
        Comparator<ByteString> bytes = ByteString.unsignedLexicographicalComparator();
        Comparator<KeyValue> order = switch (request.getSortTarget()) {
            case VERSION -> Comparator.comparing(KeyValue::getVersion);
            case CREATE -> Comparator.comparing(KeyValue::getCreateRevision);
            case MOD -> Comparator.comparing(KeyValue::getModRevision);
            case VALUE -> Comparator.comparing(pair -> pair.getValue().byteAt(0));
            default -> Comparator.comparing(KeyValue::getKey, bytes);
        };
        return all.stream().filter(pair -> pair.getModRevision() >= request.getMinModRevision())
                .sorted(request.getSortOrder() == SortOrder.DESCEND ? order.reversed() : order)
                .limit(SelectedRows.limit(request))
                .map(pair -> request.getKeysOnly() ? pair.toBuilder().clearValue().build() : pair)
                .toList();
    }
}
