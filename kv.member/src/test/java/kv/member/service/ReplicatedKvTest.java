package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.member.call.CallerIdentifier;
import kv.member.call.TrackedCall;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.Clock;
import kv.store.mvcc.WriteTxn;
import kv.store.range.ResponseSizeEstimator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicatedKvTest {

    private static final int KEYS = 8;

    private final List<PendingProposal> proposed = new ArrayList<>();

    private final ServiceContext context =
            new StoredKeys(KEYS, 1_000).context(new Proposer(new RequestIds(1, 1),
                    new ProposalRegistry(new WriteAdmission(1 << 20)), proposed::add, Clock.SYSTEM,
                    CallerIdentifier.UNKNOWN,
                    new Proposer.Limits(
                            () -> 0, () -> 0, 1_000, 1, ProposalCheck.NONE)), Runnable::run);

    private final Reply<DeleteRangeResponse> reply = new Reply<>() {
        @Override
        public void complete(DeleteRangeResponse response) {
            throw new AssertionError("nothing has been applied");
        }

        @Override
        public void fail(KvException refusal) {
            throw refusal;
        }
    };

    private static DeleteRangeRequest all(boolean previous) {
        return DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("0"))
                .setRangeEnd(ByteString.copyFromUtf8("a")).setPrevKv(previous).build();
    }

    @Test
    void refusesADeletionWhoseResponseCannotBeSent() {
        RangeDeletion deletion =
                new RangeDeletion(context, ClientCall.unlimited(), all(true), reply);
        deletion.requireSizeBelow(KEYS * 1_100);
        KvException refusal = assertThrows(
                KvException.class, () -> deletion.requireSizeBelow(KEYS * 1_000));
        assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status());
    }

    @Test
    void proposesDeletions() {
        ReplicatedKv kv = new ReplicatedKv(context, null);
        kv.deleteRange(ClientCall.unlimited(), all(true), reply);
        kv.deleteRange(ClientCall.unlimited(), all(false), reply);
        assertEquals(2, proposed.size());
    }

    @Test
    void tellsTheAuditOfAPhysicalCompactionBeforeItHasFinished() {
        List<String> heard = new ArrayList<>();
        var call = new TrackedCall(ClientCall.unlimited()) {
            @Override
            public void auditSuccess(MessageLite response) {
                heard.add("done");
            }
        };
        new ReplicatedKv(context, null).compact(call,
                CompactionRequest.newBuilder().setPhysical(true).build(), new AwaitedReply<>());
        assertFalse(heard.contains("done"));
        proposed.getFirst().succeed(new WriteTxn.Compaction(
                CompactionResponse.getDefaultInstance(), new CompletableFuture<>()));
        proposed.getFirst().run();
        assertTrue(heard.contains("done"));
    }

    /// Plugins of earlier versions and callers in the same process cannot take parts.
    @Test
    void sendsManyPreviousPairsAtOnceToACallerThatNeedsThemWhole() {
        assertEquals(KEYS, deleteLargeValues(Runnable::run).await().getPrevKvsCount());
    }

    @Test
    void tellsThatTheKeysWereDeletedIfTheResponseFails() {
        AwaitedReply<DeleteRangeResponse> overloaded = deleteLargeValues(runnable -> {
            throw new RejectedExecutionException();
        });
        assertEquals("kvd: the keys were deleted, but their previous pairs cannot be sent"
                + " (etcdserver: too many requests)",
                assertThrows(KvException.class, overloaded::await).getMessage());
    }

    @Test
    void thePairsOfAnAppliedDeletionGoBeforeNewReads() {
        List<Boolean> begun = new ArrayList<>();
        deleteLargeValues(task -> begun.add(((ReadLane.Task) task).begun()));
        assertEquals(List.of(true), begun);
    }

    private static AwaitedReply<DeleteRangeResponse> deleteLargeValues(Executor threads) {
        var keys = new StoredKeys(KEYS, 200_000);
        var response = new AwaitedReply<DeleteRangeResponse>();
        new RangeDeletion(keys.context(null, threads), ClientCall.unlimited(), all(true), response)
                .applied(keys.delete(all(true)));
        return response;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            compare { key: '0' } success { request_put { key: '0' } }                       | 0
            compare { key: '0' range_end: 'a' } compare { key: '0' range_end: '2' }         | 10
            success { request_delete_range { key: '0' range_end: '3' } }                    | 3
            success { request_txn { compare { key: '0' range_end: '3' } } }                 | 3
            success { request_range { key: '0' range_end: 'a' limit: 2 } }                  | 2
            success { request_range { key: '0' range_end: 'a' limit: 2 revision: 2 } }      | 8
            success { request_range { key: '0' range_end: 'a' count_only: true } }          | 0
            failure { request_range { range_end: '3' } } success { request_put {} }         | 3
            """)
    void aTransactionTellsHowManyKeysItVisits(String txn, long keyCount) throws Exception {
        ReservedWrite.propose(context, ClientCall.unlimited(),
                InternalRaftRequest.newBuilder().setTxn(TextFormat.parse(txn, TxnRequest.class)),
                ResponseSizeEstimator.NO_ROWS, PendingProposal.Waiter.NONE);

        assertEquals(keyCount, proposed.getFirst().visitedKeyCount());
    }

    @Test
    void aDeletionTellsHowManyKeysItVisits() {
        new ReplicatedKv(context, null).deleteRange(ClientCall.unlimited(), all(true), reply);

        assertEquals(KEYS, proposed.getFirst().visitedKeyCount());
    }
}
