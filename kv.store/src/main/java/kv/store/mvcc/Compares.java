package kv.store.mvcc;

import com.google.protobuf.ByteString;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.store.index.Hit;
import kv.store.range.Interval;
import kv.store.range.KeyReads;
import kv.store.range.ReadHit;

/// Evaluates the compares of a transaction.
///
/// - Over a range, every key in it must satisfy the compare.
/// - If no key exists, numbers are compared with 0, and a compare of the value is false, regardless
///   of its operator.
/// - If the wrong field of the union is set, the operand is 0 or empty.
/// - An unknown operator is true; an unknown target compares as equal.
final class Compares {

    private Compares() {
    }

    static boolean holds(Compare compare, KeyReads reads) {
        Interval range = Interval.of(compare.getKey(), compare.getRangeEnd());
        boolean[] any = new boolean[1];
        boolean all = reads.allMatch(range, hit -> {
            any[0] = true;
            return satisfied(compare, order(compare, hit, reads));
        });
        return any[0] ? all : compare.getTarget() != CompareTarget.VALUE
                && satisfied(compare, absent(compare));
    }

    private static int absent(Compare compare) {
        return switch (compare.getTarget()) {
            case VERSION -> Long.compare(0, compare.getVersion());
            case CREATE -> Long.compare(0, compare.getCreateRevision());
            case MOD -> Long.compare(0, compare.getModRevision());
            case LEASE -> Long.compare(0, compare.getLease());
            case VALUE, UNRECOGNIZED -> 0;
        };
    }

    private static int order(Compare compare, Hit hit, KeyReads reads) {
        return switch (compare.getTarget()) {
            case VERSION -> Long.compare(hit.version(), compare.getVersion());
            case CREATE -> Long.compare(hit.create(), compare.getCreateRevision());
            case MOD -> Long.compare(hit.main(), compare.getModRevision());
            case LEASE -> Long.compare(
                    reads.read(hit).fields().stamp().lease(), compare.getLease());
            case VALUE -> compareBytes(reads.read(hit), compare.getValue());
            case UNRECOGNIZED -> 0;
        };
    }

    private static int compareBytes(ReadHit hit, ByteString given) {
        return ByteString.unsignedLexicographicalComparator().compare(hit.value(), given);
    }

    private static boolean satisfied(Compare compare, int order) {
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case UNRECOGNIZED -> true;
        };
    }
}
