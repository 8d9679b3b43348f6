package kv.fuzz.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import kv.transport.netty.ReadGate;

/// A connection to a server, without a socket. Closing it checks that all buffers are released.
public final class Wire implements AutoCloseable {

    /// The bits of a mode that say how many bytes the server reads at a time; 0 for all.
    public static final int READ_SIZE = 0x0f;

    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
    private final EmbeddedChannel channel = new OneTaskAtATime();
    private final List<byte[]> received = new ArrayList<>();

    /// Netty's channel runs the next task inside a write of the current one, which no real event
    /// loop does. The encoder of responses is not reentrant, and would write a buffer twice.
    private static final class OneTaskAtATime extends EmbeddedChannel {

        private boolean running;

        OneTaskAtATime() {
            super(new ReadGate());
        }

        @Override
        public void runPendingTasks() {
            if (!running) {
                running = true;
                try {
                    super.runPendingTasks();
                } finally {
                    running = false;
                }
            }
        }
    }

    public Wire() {
        channel.config().setAllocator(buffers);
    }

    /// The server's end.
    public EmbeddedChannel channel() {
        return channel;
    }

    public ByteBuf buffer(byte[] bytes) {
        return buffers.heapBuffer(bytes.length).writeBytes(bytes);
    }

    /// Sends an input after its mode, or as much of it as the server reads before it closes.
    public void send(byte[] input) {
        int size = Bytes.mode(input) & READ_SIZE;
        int step = size == 0 ? input.length : size * size;
        for (int at = 1; at < input.length && channel.isActive(); at += step) {
            int length = Math.min(step, input.length - at);
            channel.writeInbound(buffers.heapBuffer(length).writeBytes(input, at, length));
            received();
        }
    }

    /// What the server has sent so far, with one array for each write.
    public List<byte[]> received() {
        channel.runPendingTasks();
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            received.add(ByteBufUtil.getBytes(out));
            out.release();
        }
        return received;
    }

    public byte[] receivedBytes() {
        return Bytes.join(received().toArray(byte[][]::new));
    }

    @Override
    public void close() {
        channel.finishAndReleaseAll();
        assertEquals(0, buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory(),
                "bytes in buffers that were not released");
    }
}
