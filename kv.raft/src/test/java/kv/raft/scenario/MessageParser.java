package kv.raft.scenario;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kv.raft.model.ConfState;
import kv.raft.model.Context;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.EntryKind;
import kv.raft.model.Message;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.HeartbeatResponse;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.Message.PreVote;
import kv.raft.model.Message.PreVoteResponse;
import kv.raft.model.Message.ReadIndex;
import kv.raft.model.Message.TimeoutNow;
import kv.raft.model.Message.Vote;
import kv.raft.model.Message.VoteResponse;
import kv.raft.model.Payload;
import kv.raft.model.SnapshotMeta;
import kv.raft.testing.Words;

/// Reads a message in the form that [Words] prints. Its entries have no payload.
final class MessageParser {

    private static final Pattern NUMBER = Pattern.compile("(\\?)?(\\d+)");

    private final ArrayDeque<Long> numbers = new ArrayDeque<>();

    private MessageParser(String text) {
        NUMBER.matcher(text).results().forEach(number -> numbers.add(
                Long.parseLong(number.group(2)) + (number.group(1) == null ? 0 : 1L << 62)));
    }

    static Message parse(List<String> words) {
        String text = String.join(" ", words);
        Message message = new MessageParser(text).message(words.get(1), words.contains("no"));
        if (!Words.of(message).equals(text)) {
            throw new IllegalArgumentException(text + " is read as " + Words.of(message));
        }
        return message;
    }

    private Message message(String kind, boolean rejected) {
        long from = next();
        long to = next();
        return switch (kind) {
            case "append" -> new Append(to, from, next(), entryId(), entries(), next());
            case "append-response" -> new AppendResponse(
                    to, from, next(), next(), rejected, rejected ? entryId() : EntryId.ZERO);
            case "vote" -> new Vote(to, from, next(), entryId(), false);
            case "vote-response" -> new VoteResponse(to, from, next(), rejected);
            case "pre-vote" -> new PreVote(to, from, next(), entryId());
            case "pre-vote-response" -> new PreVoteResponse(to, from, next(), rejected);
            case "heartbeat" -> new Heartbeat(to, from, next(), next(), context());
            case "heartbeat-response" -> new HeartbeatResponse(to, from, next(), context());
            case "snapshot" -> new InstallSnapshot(to, from, next(), snapshot());
            case "timeout-now" -> new TimeoutNow(to, from, next());
            case "read-index" -> new ReadIndex(to, from, context());
            default -> throw new IllegalArgumentException("no message " + kind);
        };
    }

    private long next() {
        return numbers.remove();
    }

    private EntryId entryId() {
        return new EntryId(next(), next());
    }

    /// Parses the entries of an append, and leaves the last number, which is the commit index.
    private List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        while (numbers.size() > 1) {
            entries.add(new Entry(next(), next(), EntryKind.NORMAL, Payload.EMPTY));
        }
        return entries;
    }

    private Context context() {
        return numbers.isEmpty() ? Context.EMPTY : Context.ofLong(next());
    }

    private SnapshotMeta snapshot() {
        EntryId last = entryId();
        return new SnapshotMeta(last.index(), last.term(),
                ConfState.ofVoters(numbers.stream().mapToLong(Long::longValue).toArray()));
    }
}
