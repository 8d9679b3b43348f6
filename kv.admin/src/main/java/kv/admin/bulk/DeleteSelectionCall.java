package kv.admin.bulk;

import java.util.List;
import java.util.stream.IntStream;
import kv.admin.frame.Call;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.safety.GraveAction;
import kv.client.undo.Journal;

/// The call that deletes selected keys and folders in one transaction. Stateless.
public final class DeleteSelectionCall {

    /// @param deleted the number of deleted keys
    record DeletedSelection(long deleted) {
    }

    private DeleteSelectionCall() {
    }

    /// The call `keys/delete-selection`.
    public static Call of(Journals journals) {
        return Journals.undoable(Call.change("keys/delete-selection",
                        "Deletes keys and folders, all or none."))
                .needs(Selection.PARAMETER, Type.ARRAY, Selection.SUMMARY)
                .needs("revision", Type.INTEGER, "The revision at which the user has seen them."
                        + " If one was written since, nothing changes.")
                .confirmedBy(DeleteSelectionCall::question)
                .returns(DeletedSelection.class, visit -> delete(visit, journals));
    }

    private static Confirmation question(Visit visit) {
        Selection selection = Selection.of(visit.values());
        long count = selection
                .count(KeySpace.of(visit.cluster()), visit.values().number("revision", 0))
                .getResponsesList().stream()
                .mapToLong(response -> response.getResponseRange().getCount()).sum();
        if (count == 0) {
            throw new Refusal(409, "There are no such keys.");
        }
        return new Confirmation(
                GraveAction.DELETE_KEYS.question(count + (count == 1 ? " key" : " keys")),
                Long.toString(count), selection.ranges().stream().map(KeyRange::inWords).toList());
    }

    private static DeletedSelection delete(Visit visit, Journals journals) {
        Selection selection = Selection.of(visit.values());
        TxnResponse response = deleteUnchanged(visit, selection.ranges(), journals);
        return new DeletedSelection(response.getResponsesList().stream()
                .mapToLong(part -> part.getResponseDeleteRange().getDeleted()).sum());
    }

    /// Deletes ranges of keys.
    ///
    /// @throws Refusal if one of the keys was written after the parameter `revision`
    public static TxnResponse deleteUnchanged(
            Visit visit, List<KeyRange> ranges, Journals journals) {
        Journals.checkName(visit);
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (KeyRange range : ranges) {
            request.addCompare(Compare.newBuilder().setKey(range.start()).setRangeEnd(range.end())
                    .setTarget(Compare.CompareTarget.MOD).setResult(Compare.CompareResult.LESS)
                    .setModRevision(visit.values().number("revision", 0) + 1));
            request.addSuccess(RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest
                    .newBuilder().setKey(range.start()).setRangeEnd(range.end())));
        }
        TxnResponse response = KeySpace.of(visit.patientCluster()).txn(request.build());
        if (!response.getSucceeded()) {
            throw new Refusal(409, "Somebody has written such a key in the meantime, so nothing was"
                    + " deleted. Look at the keys again.");
        }
        journals.remember(visit, Journal.of(IntStream.range(0, ranges.size()).mapToObj(
                at -> new Journal.Deletion(ranges.get(at), response.getHeader().getRevision(),
                        response.getResponses(at).getResponseDeleteRange().getDeleted()))
                .toList()));
        return response;
    }
}
