package kv.transport.peer.link;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.pb.raftpb.Message;

/// A queue of messages to one peer, bounded by count and bytes. Any thread may offer; one thread at
/// a time may poll.
final class MessageQueue {

    private final int maxMessages;
    private final long maxBytes;
    private final ConcurrentLinkedQueue<Message> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger messages = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    MessageQueue(int maxMessages, long maxBytes) {
        this.maxMessages = maxMessages;
        this.maxBytes = maxBytes;
    }

    /// Enqueues a message unless the queue is full. An empty queue takes a message of any size.
    boolean offer(Message message) {
        int size = message.getSerializedSize();
        int count = messages.incrementAndGet();
        long total = bytes.addAndGet(size);
        if (count > maxMessages || total > maxBytes && count > 1) {
            gone(size);
            return false;
        }
        queue.add(message);
        return true;
    }

    /// Removes and returns the oldest message; null if the queue is empty.
    Message poll() {
        Message message = queue.poll();
        if (message != null) {
            gone(message.getSerializedSize());
        }
        return message;
    }

    private void gone(int size) {
        messages.decrementAndGet();
        bytes.addAndGet(-size);
    }
}
