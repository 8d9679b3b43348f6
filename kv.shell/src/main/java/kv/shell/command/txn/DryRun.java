package kv.shell.command.txn;

import com.google.protobuf.ByteString;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.TxnPreview;
import kv.client.keys.WriteCheck;
import kv.shell.render.GoText;

/// Prints what a transaction would do.
///
/// @param request the transaction
/// @param comparisons its comparisons as typed
public record DryRun(TxnRequest request, List<String> comparisons) {

    private static final TxnPreview.Detail DETAIL = new TxnPreview.Detail(3, false, true);

    /// Prints the comparisons, and the operations that would run.
    ///
    /// @param cluster runs a transaction, which changes nothing
    public void print(Function<TxnRequest, TxnResponse> cluster, PrintStream out) {
        WriteCheck.run(request.getSuccessList(), cluster);
        WriteCheck.run(request.getFailureList(), cluster);
        TxnPreview preview = TxnPreview.of(request, DETAIL, cluster);
        for (int i = 0; i < comparisons.size(); i++) {
            out.println(comparisons.get(i) + ": "
                    + result(request.getCompare(i), preview.comparedValues().get(i)));
        }
        out.println((preview.comparisonsHold() ? "SUCCESS" : "FAILURE")
                + " (dry run, nothing was changed)");
        preview.steps().forEach(step -> out.println(effect(step.operation(), step.currentKeys())));
    }

    private static String result(Compare compare, RangeResponse found) {
        boolean exists = found.getKvsCount() > 0;
        KeyValue pair = exists ? found.getKvs(0) : KeyValue.getDefaultInstance();
        if (!exists && compare.getTarget() == CompareTarget.VALUE) {
            return "false, the key does not exist";
        }
        return holds(compare, pair) ? "true" : "false, it is " + switch (compare.getTarget()) {
            case VALUE -> GoText.quoted(pair.getValue());
            case LEASE -> Long.toHexString(pair.getLease());
            default -> Long.toString(number(compare.getTarget(), pair));
        };
    }

    private static boolean holds(Compare compare, KeyValue pair) {
        int order = switch (compare.getTarget()) {
            case VALUE -> ByteString.unsignedLexicographicalComparator()
                    .compare(pair.getValue(), compare.getValue());
            case VERSION -> Long.compare(pair.getVersion(), compare.getVersion());
            case CREATE -> Long.compare(pair.getCreateRevision(), compare.getCreateRevision());
            case MOD -> Long.compare(pair.getModRevision(), compare.getModRevision());
            default -> Long.compare(pair.getLease(), compare.getLease());
        };
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            default -> order > 0;
        };
    }

    private static long number(CompareTarget target, KeyValue pair) {
        return switch (target) {
            case VERSION -> pair.getVersion();
            case CREATE -> pair.getCreateRevision();
            default -> pair.getModRevision();
        };
    }

    private static String effect(RequestOp operation, RangeResponse found) {
        return switch (operation.getRequestCase()) {
            case REQUEST_PUT -> put(operation.getRequestPut(), found);
            case REQUEST_DELETE_RANGE -> deletion(operation.getRequestDeleteRange(), found);
            default -> "get " + GoText.quoted(operation.getRequestRange().getKey()) + ": "
                    + found.getCount() + " found";
        };
    }

    private static String put(PutRequest put, RangeResponse found) {
        return "put " + GoText.quoted(put.getKey()) + ": " + (found.getKvsCount() == 0
                ? "new" : GoText.quoted(found.getKvs(0).getValue()))
                + " -> " + (put.getIgnoreValue() ? "the same" : GoText.quoted(put.getValue()));
    }

    private static String deletion(DeleteRangeRequest deletion, RangeResponse found) {
        String names = found.getKvsList().stream().map(pair -> GoText.quoted(pair.getKey()))
                .collect(Collectors.joining(", "));
        return "del " + GoText.quoted(deletion.getKey()) + ": " + found.getCount() + " deleted"
                + (names.isEmpty() ? "" : ": " + names)
                + (found.getCount() > found.getKvsCount() ? ", ..." : "");
    }
}
