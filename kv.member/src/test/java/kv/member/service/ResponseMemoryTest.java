package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.ClientCall;
import kv.api.spi.memory.MemoryBudget;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

/// Tests waiting for memory, with a stored value of 1 MB and memory for two responses that contain
/// it.
class ResponseMemoryTest {

    private static final int VALUE_BYTES = 1_000_000;

    private final MemoryBudget responses = new MemoryBudget(5 * VALUE_BYTES);
    private final List<PendingProposal> proposed = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private final ServiceContext context = new StoredKeys(1, VALUE_BYTES).context(
            new Proposer(new RequestIds(1, 1), new ProposalRegistry(new WriteAdmission(1 << 20)),
                    proposed::add, Clock.SYSTEM, CallerIdentifier.UNKNOWN,
                    new Proposer.Limits(() -> 0, () -> 0, 1_000, 1, ProposalCheck.NONE)),
            new ReadPool(Runnable::run, responses));

    /// Proposes a small transaction that reads a key if it fails.
    private void write(ClientCall call, String key) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addFailureBuilder().getRequestRangeBuilder().setKey(ByteString.copyFromUtf8(key));
        ReservedWrite.propose(context, call, InternalRaftRequest.newBuilder().setTxn(txn),
                context.view().get().expectedRows().of(txn.build()), PendingProposal.Waiter.NONE);
    }

    private void read(ClientCall call) {
        RangeRequest get = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("0")).build();
        context.pool().memory().read(call, ReadLane.SHORT, budget -> {
            context.view().get().answer(get, 0, budget);
            results.add("read");
        }, refusal -> results.add(refusal.status().name()));
    }

    @Test
    void aWriteIsProposedOnlyWithMemoryForItsResponse() {
        for (int i = 0; i < 4; i++) {
            write(ClientCall.unlimited(), "0");
        }
        assertEquals(2, proposed.size());
        write(ClientCall.unlimited(), "missing");
        assertEquals(3, proposed.size());

        proposed.getFirst().refuse(new KvException(StatusCode.UNAVAILABLE, "late"));
        for (int i = 0; i < 5; i++) {
            proposed.get(i).run();
        }
        assertEquals(0, responses.usedBytes());
    }

    @Test
    void aReadWaitsInsteadOfFailing() {
        responses.take(4 * VALUE_BYTES);
        read(ClientCall.unlimited());
        assertEquals(List.of(), results);
        responses.release(4 * VALUE_BYTES);
        assertEquals(List.of("read"), results);
        assertEquals(0, responses.usedBytes());
    }

    @Test
    void cancelledCallsDoNotPileUp() {
        responses.take(4 * VALUE_BYTES);
        for (int i = 0; i < 1_000; i++) {
            ClientCall call = ClientCall.unlimited();
            read(call);
            call.cancel();
        }
        assertTrue(responses.waiting() < 20);
        responses.release(4 * VALUE_BYTES);
        assertEquals(Collections.nCopies(1_000, "CANCELED"), results);
        assertEquals(0, responses.usedBytes());
    }

    @Test
    void thousandsOfWaitingCallsMayBeCancelledAtOnce() {
        responses.take(4 * VALUE_BYTES);
        List<ClientCall> calls = Stream.generate(ClientCall::unlimited).limit(10_000).toList();
        calls.forEach(this::read);
        calls.forEach(ClientCall::cancel);
        responses.release(4 * VALUE_BYTES);
        assertEquals(Collections.nCopies(calls.size(), "CANCELED"), results);
        assertEquals(0, responses.usedBytes());
    }
}
