package kv.client.keys;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;

/// What a transaction would do now. The cluster evaluates its comparisons in another transaction,
/// which only reads, so the result is exact for that revision. Immutable.
///
/// @param comparisonsHold whether all comparisons hold
/// @param revision the revision at which the comparisons were evaluated
/// @param comparedValues the current state of each comparison's key, if [Detail#readsComparedKeys]
///     requests it
/// @param steps the operations that would run
public record TxnPreview(boolean comparisonsHold, long revision,
        List<RangeResponse> comparedValues, List<Step> steps) {

    /// How much a preview reads.
    ///
    /// @param sampleKeyCount the number of keys that are read for each operation; all its keys are
    ///     counted
    /// @param readsValues whether the keys of a get or delete are read with their values
    /// @param readsComparedKeys whether the key of each comparison is read
    public record Detail(int sampleKeyCount, boolean readsValues, boolean readsComparedKeys) {
    }

    /// An operation with the keys that it names, as they are before the transaction.
    public record Step(RequestOp operation, RangeResponse currentKeys) {
    }

    /// Finds out what a transaction would do, without changing anything.
    ///
    /// @param request a transaction without nested ones
    /// @param cluster runs a transaction
    public static TxnPreview of(
            TxnRequest request, Detail detail, Function<TxnRequest, TxnResponse> cluster) {
        List<RangeRequest> compared = !detail.readsComparedKeys() ? List.of()
                : request.getCompareList().stream().map(compare ->
                        RangeRequest.newBuilder().setKey(compare.getKey()).build()).toList();
        TxnResponse response = cluster.apply(TxnRequest.newBuilder()
                .addAllCompare(request.getCompareList())
                .addAllSuccess(reads(compared, request.getSuccessList(), detail))
                .addAllFailure(reads(compared, request.getFailureList(), detail)).build());
        List<RangeResponse> found =
                response.getResponsesList().stream().map(ResponseOp::getResponseRange).toList();
        List<RequestOp> branch =
                response.getSucceeded() ? request.getSuccessList() : request.getFailureList();
        return new TxnPreview(response.getSucceeded(), response.getHeader().getRevision(),
                found.subList(0, compared.size()), IntStream.range(0, branch.size())
                        .mapToObj(i -> new Step(branch.get(i), found.get(compared.size() + i)))
                        .toList());
    }

    private static List<RequestOp> reads(
            List<RangeRequest> compared, List<RequestOp> operations, Detail detail) {
        return Stream.concat(compared.stream(), operations.stream().map(one -> read(one, detail)))
                .map(range -> RequestOp.newBuilder().setRequestRange(range).build()).toList();
    }

    private static RangeRequest read(RequestOp operation, Detail detail) {
        RangeRequest.Builder range = switch (operation.getRequestCase()) {
            case REQUEST_PUT -> RangeRequest.newBuilder()
                    .setKey(operation.getRequestPut().getKey());
            case REQUEST_DELETE_RANGE -> RangeRequest.newBuilder()
                    .setKey(operation.getRequestDeleteRange().getKey())
                    .setRangeEnd(operation.getRequestDeleteRange().getRangeEnd());
            default -> operation.getRequestRange().toBuilder();
        };
        if (!detail.readsValues() && !operation.hasRequestPut()) {
            range.setKeysOnly(true);
        }
        return range.setLimit(detail.sampleKeyCount()).build();
    }
}
