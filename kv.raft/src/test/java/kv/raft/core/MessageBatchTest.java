package kv.raft.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import kv.raft.model.Context;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.EntryKind;
import kv.raft.model.Message;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.PreVote;
import kv.raft.model.Payload;
import org.junit.jupiter.api.Test;

class MessageBatchTest {

    private static final long BYTES_OF_ENTRY = entry(1).sizeBytes();

    private final MessageBatch batch = new MessageBatch(3 * BYTES_OF_ENTRY);

    @Test
    void consecutiveAppendsAreMerged() {
        add(append(2, 7, 5, 8, 9), append(2, 9, 7), append(2, 9, 7, 10));
        expect(append(2, 7, 7, 8, 9, 10));
    }

    @Test
    void theCommitIndexIsTakenFromTheLaterAppend() {
        add(append(2, 9, 7), append(3, 9, 7), append(2, 9, 8), append(3, 9, 8, 10));
        expect(append(2, 9, 8), append(3, 9, 8, 10));
    }

    @Test
    void appendsAreNotMergedAboveTheSizeLimit() {
        add(append(2, 7, 5, 8, 9), append(2, 9, 5, 10, 11));
        expect(append(2, 7, 5, 8, 9), append(2, 9, 5, 10, 11));
    }

    @Test
    void appendsWithAGapAreNotMerged() {
        add(append(2, 7, 5, 8), append(2, 9, 5, 10), append(2, 7, 5, 8));
        expect(append(2, 7, 5, 8), append(2, 9, 5, 10), append(2, 7, 5, 8));
    }

    @Test
    void messagesOfDifferentTermsAreNotMerged() {
        add(new Heartbeat(2, 1, 1, 0, Context.EMPTY), new Heartbeat(2, 1, 2, 0, Context.EMPTY));
        expect(new Heartbeat(2, 1, 1, 0, Context.EMPTY), new Heartbeat(2, 1, 2, 0, Context.EMPTY));
    }

    @Test
    void theHeartbeatOfTheNewestReadReplacesOthers() {
        Heartbeat first = new Heartbeat(2, 1, 1, 4, Context.ofLong(1));
        Heartbeat second = new Heartbeat(2, 1, 1, 5, Context.ofLong(2));
        add(new Heartbeat(2, 1, 1, 4, Context.EMPTY), first, second);
        expect(second);
    }

    @Test
    void aPlainHeartbeatDoesNotReplaceOneWithARead() {
        Heartbeat asks = new Heartbeat(2, 1, 1, 4, Context.ofLong(1));
        Heartbeat beats = new Heartbeat(2, 1, 1, 4, Context.EMPTY);
        add(asks, beats);
        expect(asks, beats);
    }

    @Test
    void theLastAcknowledgementReplacesOthersButNoRejection() {
        AppendResponse refusal = AppendResponse.reject(1, 2, 1, 20, new EntryId(1, 9));
        add(AppendResponse.accept(1, 2, 1, 7), AppendResponse.accept(1, 2, 1, 9), refusal,
                AppendResponse.accept(1, 2, 1, 9), AppendResponse.accept(1, 2, 1, 8));
        expect(AppendResponse.accept(1, 2, 1, 9), refusal,
                AppendResponse.accept(1, 2, 1, 9), AppendResponse.accept(1, 2, 1, 8));
    }

    @Test
    void aCommitIndexJoinsAnAppendOfAnySize() {
        add(append(2, 7, 5, 8, 9, 10, 11), append(2, 11, 7));
        expect(append(2, 7, 7, 8, 9, 10, 11));
    }

    @Test
    void questionsAboutDifferentEntriesAreAllSent() {
        Message[] questions = {
            new PreVote(2, 1, 3, new EntryId(1, 7)), new PreVote(2, 1, 3, new EntryId(1, 8)),
            new Append(2, 1, 2, new EntryId(1, 7), List.of(), 0),
            new Append(2, 1, 2, new EntryId(2, 7), List.of(), 0)};
        add(questions);
        expect(questions);
    }

    @Test
    void takenMessagesAreNotMergedAnyMore() {
        add(append(2, 9, 7));
        expect(append(2, 9, 7));
        assertTrue(batch.isEmpty());
        add(append(2, 9, 8));
        expect(append(2, 9, 8));
    }

    private void add(Message... messages) {
        List.of(messages).forEach(batch::add);
    }

    private void expect(Message... messages) {
        assertEquals(List.of(messages), batch.take());
    }

    private static Append append(long to, long after, long commit, long... entries) {
        return new Append(to, 1, 1, new EntryId(1, after),
                LongStream.of(entries).mapToObj(MessageBatchTest::entry).toList(), commit);
    }

    private static Entry entry(long index) {
        return new Entry(1, index, EntryKind.NORMAL, Payload.EMPTY);
    }
}
