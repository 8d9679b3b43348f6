package kv.raft.core;

import java.util.ArrayList;
import java.util.List;
import kv.raft.model.Entry;
import kv.raft.model.Message;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.PreVote;

/// Coalesces outgoing messages. A message replaces an earlier one to the same member if it contains
/// all of its information, and consecutive appends are joined. So a member gets one message for all
/// inputs of one turn of the raft thread. `docs/internals/consensus.md` says why this is safe.
/// Confined to the raft thread.
///
/// ```
///   append after 7 [8 9] commit 5   append after 9 [] commit 7   append after 9 [10] commit 7
///   ─► append after 7 [8 9 10] commit 7
/// ```
final class MessageBatch {

    /// A new message is compared with at most this many of the previous messages, to find one that
    /// it can replace.
    private static final int LOOK_BACK = 16;

    private final long maxBytes;
    private List<Message> messages = new ArrayList<>();

    /// @param maxBytes maximum size of the entries in a joined message
    MessageBatch(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void add(Message message) {
        int at = lastLike(message);
        Message both = at < 0 ? null : join(messages.get(at), message);
        if (both == null) {
            messages.add(message);
        } else {
            messages.set(at, both);
        }
    }

    private int lastLike(Message message) {
        int last = messages.size() - 1;
        for (int i = last; i >= 0 && i > last - LOOK_BACK; i--) {
            Message earlier = messages.get(i);
            if (earlier.to() == message.to() && earlier.getClass() == message.getClass()) {
                return i;
            }
        }
        return -1;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    List<Message> take() {
        List<Message> taken = messages;
        if (taken.isEmpty()) {
            return List.of();
        }
        messages = new ArrayList<>();
        return taken;
    }

    /// Joins two messages to the same member, or returns null if both must be sent.
    private Message join(Message earlier, Message later) {
        if (earlier.term() != later.term()) {
            return null;
        }
        return switch (later) {
            case Append append -> joined((Append) earlier, append);
            case Heartbeat heartbeat -> joined((Heartbeat) earlier, heartbeat);
            case AppendResponse response -> joined((AppendResponse) earlier, response);
            case PreVote question -> question.equals(earlier) ? question : null;
            default -> null;
        };
    }

    private Append joined(Append earlier, Append later) {
        if (earlier.lastIndex() != later.prev().index()) {
            return null;
        }
        if (earlier.entries().isEmpty()) {
            return earlier.prev().equals(later.prev()) ? later : null;
        }
        List<Entry> entries = earlier.entries();
        if (!later.entries().isEmpty()) {
            if (sizeBytes(entries) + sizeBytes(later.entries()) > maxBytes) {
                return null;
            }
            entries = new ArrayList<>(entries.size() + later.entries().size());
            entries.addAll(earlier.entries());
            entries.addAll(later.entries());
        }
        return new Append(later.to(), later.from(), later.term(),
                earlier.prev(), entries, later.commit());
    }

    private static long sizeBytes(List<Entry> entries) {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).sizeBytes();
        }
        return bytes;
    }

    /// A response to the newest read-index request also confirms all earlier ones.
    private static Heartbeat joined(Heartbeat earlier, Heartbeat later) {
        return earlier.context().isEmpty() || later.context().isLong() ? later : null;
    }

    private static AppendResponse joined(AppendResponse earlier, AppendResponse later) {
        return !earlier.rejected() && !later.rejected() && earlier.index() <= later.index()
                ? later : null;
    }
}
