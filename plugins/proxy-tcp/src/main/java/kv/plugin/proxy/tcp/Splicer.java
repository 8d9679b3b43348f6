package kv.plugin.proxy.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.epoll.AbstractEpollStreamChannel;
import io.netty.channel.epoll.Native;
import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Moves bytes between two sockets inside Linux, without copying them. Confined to one event loop.
///
/// The way leads through a pipe, which is empty between two calls and so serves all connections of
/// the loop. Netty's own `spliceTo` would take four more descriptors for each client.
final class Splicer implements AutoCloseable {

    /// Limits what a target can leave in the pipe.
    private static final int STEP_BYTES = 256 * 1024;
    /// Then the other connections of the loop have their turn.
    private static final int MAX_STEPS = 4;
    private static final long NO_OFFSET = -1;

    /// The reading and the writing end; null until they are needed.
    private FileDescriptor[] pipe;

    /// Moves what the source has received. Netty must have no unsent bytes for the target.
    ///
    /// @return the bytes that the source has given and the target has not taken
    Optional<ByteBuf> move(AbstractEpollStreamChannel source, AbstractEpollStreamChannel target)
            throws IOException {
        if (pipe == null) {
            pipe = FileDescriptor.pipe();
        }
        boolean empty = false;
        try {
            int left = moveThroughPipe(source.fd(), target.fd());
            Optional<ByteBuf> rest = left == 0 ? Optional.empty()
                    : Optional.of(drain(source.alloc().directBuffer(left, left)));
            empty = true;
            return rest;
        } finally {
            if (!empty) {
                close(); // or the next connection would get the bytes of this one
            }
        }
    }

    /// @return the number of bytes that stay in the pipe
    private int moveThroughPipe(FileDescriptor source, FileDescriptor target) throws IOException {
        for (int step = 0; step < MAX_STEPS; step++) {
            int taken = splice(source, pipe[1], STEP_BYTES);
            int left = taken == 0 ? 0 : taken - splice(pipe[0], target, taken);
            if (taken == 0 || left > 0) {
                return left;
            }
        }
        return 0;
    }

    /// @return 0 if the call would block, and at the end of the input, which Netty then reads
    private static int splice(FileDescriptor from, FileDescriptor to, int bytes)
            throws IOException {
        return Native.splice(from.intValue(), NO_OFFSET, to.intValue(), NO_OFFSET, bytes);
    }

    private ByteBuf drain(ByteBuf rest) throws IOException {
        boolean filled = false;
        try {
            int length = rest.capacity();
            ByteBuffer space = rest.nioBuffer(0, length);
            filled = pipe[0].read(space, space.position(), space.limit()) == length;
            if (!filled) {
                throw new IOException("the pipe has returned only a part of its bytes");
            }
            return rest.writerIndex(length);
        } finally {
            if (!filled) {
                rest.release();
            }
        }
    }

    @Override
    public void close() throws IOException {
        FileDescriptor[] ends = pipe;
        pipe = null;
        if (ends != null) {
            ends[0].close();
            ends[1].close();
        }
    }
}
