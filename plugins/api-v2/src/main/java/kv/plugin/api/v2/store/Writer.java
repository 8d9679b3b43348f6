package kv.plugin.api.v2.store;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.plugin.api.v2.command.Command;
import kv.plugin.api.v2.member.MemberAccess;
import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Tree;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;

/// Executes commands in the order of their arrival and commits their changes, several commands in
/// one transaction. Only one transaction is in progress at any time. Confined to `kvd-v2`, except
/// for [#add].
final class Writer {

    /// Maximum number of changes in a transaction, well below the default limits of the v3 API.
    private static final int MAX_CHANGES = 60;
    private static final int MAX_VALUE_BYTES = 256 * 1024;

    private final Replica replica;
    private final MemberAccess member;
    private final StoredValues values;
    private final LongSupplier nowNs;
    private final Deque<Request> waiting = new ConcurrentLinkedDeque<>();
    private volatile Attempt running;

    /// A command that waits to be executed.
    ///
    /// @param deadlineNs the time at which the command fails, from the same clock as `nowNs`
    private record Request(Command command, Caller caller, long deadlineNs) {
    }

    /// The outcome of a command that was executed on a draft.
    ///
    /// @param settle passes the outcome to the caller
    private record Outcome(Request request, Runnable settle) {
    }

    /// The commands that one transaction contains.
    private static final class Attempt {

        private final List<Outcome> outcomes = new ArrayList<>();
        private final long logRevision;
        private boolean answered;
        private boolean committed;

        Attempt(long logRevision) {
            this.logRevision = logRevision;
        }
    }

    /// @param nowNs returns the current time in nanoseconds since 1970
    Writer(Replica replica, MemberAccess member, StoredValues values, LongSupplier nowNs) {
        this.replica = replica;
        this.member = member;
        this.values = values;
        this.nowNs = nowNs;
    }

    /// Queues a command. Any thread. It does not wake `kvd-v2` during a transaction, whose end
    /// starts the next one.
    void add(Command command, Caller caller, long timeoutNs) {
        waiting.add(new Request(command, caller, nowNs.getAsLong() + timeoutNs));
        if (running == null) {
            member.executor().execute(this::proceed);
        }
    }

    /// Continues the work: completes the last transaction if its changes have arrived in the copy,
    /// then starts the next one. Called after each change of the copy, and periodically.
    void proceed() {
        if (running != null && running.answered && replica.logRevision() != running.logRevision) {
            settle();
        }
        refuseLate();
        if (running == null && !waiting.isEmpty()) {
            replica.tree().ifPresent(this::begin);
        }
    }

    /// Completes the last transaction. Called when the copy contains its changes, or the changes of
    /// another member because of which the transaction was rejected.
    private void settle() {
        Attempt last = running;
        running = null;
        if (last.committed) {
            last.outcomes.forEach(outcome -> outcome.settle().run());
        } else {
            repeat(last);
        }
    }

    private void repeat(Attempt attempt) {
        attempt.outcomes.reversed().forEach(outcome -> waiting.addFirst(outcome.request()));
    }

    private void refuseLate() {
        while (!waiting.isEmpty() && waiting.element().deadlineNs() < nowNs.getAsLong()) {
            waiting.remove().caller().refused(new V2Failure(
                    V2Error.RAFT_INTERNAL, "etcdserver: request timed out"));
        }
    }

    private void begin(Tree tree) {
        var draft = new Draft(tree, nowNs.getAsLong());
        running = new Attempt(replica.logRevision());
        while (!waiting.isEmpty() && fits(waiting.element().command(), draft)) {
            Request next = waiting.remove();
            if (next.caller().gone()) {
                next.caller().refused(
                        new V2Failure(V2Error.RAFT_INTERNAL, ErrorCode.CANCELED.text()));
            } else {
                running.outcomes.add(run(next, draft));
            }
        }
        commit(running, operations(draft));
    }

    private static boolean fits(Command command, Draft draft) {
        return draft.removedTree().isEmpty() && draft.changes().size() < MAX_CHANGES
                && draft.valueBytes() < MAX_VALUE_BYTES
                && (draft.changes().isEmpty() || !command.alone());
    }

    private static Outcome run(Request request, Draft draft) {
        try {
            if (!request.caller().allowed()) {
                throw new V2Failure(V2Error.UNAUTHORIZED, "Insufficient credentials");
            }
            var result = new Result(request.command().run(draft), draft.index());
            return new Outcome(request, () -> request.caller().done(result));
        } catch (V2Failure failure) {
            return new Outcome(request, () -> request.caller().refused(failure));
        }
    }

    /// Starts the transaction. It is needed even if there are no changes, because it shows whether
    /// the copy is up to date.
    private void commit(Attempt attempt, List<RequestOp> changes) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(Compare.newBuilder()
                        .setKey(StoredKeys.LOG).setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(attempt.logRevision))
                .addAllSuccess(changes)
                .addFailure(RequestOp.newBuilder().setRequestRange(
                        RangeRequest.newBuilder().setKey(StoredKeys.LOG).setCountOnly(true)));
        List<Caller> callers =
                attempt.outcomes.stream().map(one -> one.request().caller()).toList();
        member.txn(txn.build(), () -> callers.stream().anyMatch(Caller::gone),
                response -> answered(attempt, response, changes.isEmpty()),
                refusal -> failed(attempt, refusal));
    }

    private void answered(Attempt attempt, TxnResponse response, boolean readOnly) {
        attempt.answered = true;
        attempt.committed = response.getSucceeded();
        if (attempt.committed && readOnly) {
            settle();
        }
        proceed();
    }

    /// Called when a transaction has failed. It is unknown whether its changes were committed,
    /// unless it was cancelled: then it is repeated without the clients that have left.
    private void failed(Attempt attempt, KvException refusal) {
        running = null;
        if (refusal.code().filter(ErrorCode.CANCELED::equals).isPresent()) {
            repeat(attempt);
        } else {
            attempt.outcomes.forEach(outcome -> outcome.request().caller().refused(
                    new V2Failure(V2Error.RAFT_INTERNAL, refusal.getMessage())));
        }
        proceed();
    }

    private List<RequestOp> operations(Draft draft) {
        values.forget();
        List<RequestOp> operations = new ArrayList<>();
        draft.removedTree().ifPresent(directory -> {
            operations.add(delete(StoredKeys.node(directory), ByteString.EMPTY));
            operations.add(delete(
                    StoredKeys.inside(directory), StoredKeys.afterInside(directory)));
        });
        draft.changes().forEach((key, node) -> operations.add(node
                .map(value -> put(StoredKeys.node(key), values.encode(value)))
                .orElseGet(() -> delete(StoredKeys.node(key), ByteString.EMPTY))));
        if (!draft.events().isEmpty()) {
            operations.add(put(StoredKeys.LOG, values.encode(
                    new StoredValues.LogValue(draft.index(), draft.events()))));
        }
        return operations;
    }

    private static RequestOp put(ByteString key, ByteString value) {
        return RequestOp.newBuilder().setRequestPut(
                PutRequest.newBuilder().setKey(key).setValue(value)).build();
    }

    private static RequestOp delete(ByteString key, ByteString end) {
        return RequestOp.newBuilder().setRequestDeleteRange(
                DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end)).build();
    }
}
