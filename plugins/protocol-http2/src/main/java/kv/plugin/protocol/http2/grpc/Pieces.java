package kv.plugin.protocol.http2.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.OutputStream;
import java.util.function.Consumer;

/// Splits a message that does not fit one frame into buffers, which are released one by one as they
/// are sent. Large values are not copied: the encoder passes their own arrays, which never change.
final class Pieces extends OutputStream {

    private static final int FIRST_BYTES = 1024;
    private static final int PIECE_BYTES = 64 * 1024;
    /// Larger arrays are values, because the encoder's own buffer has at most this size.
    private static final int ENCODER_BYTES = 4 * 1024;

    /// A smaller part of an array is copied, because it would keep the whole array in memory.
    private static final int VALUE_BYTES = 16 * 1024;

    private final Consumer<ByteBuf> target;
    /// Number of bytes that were not written yet.
    private int left;
    /// Contains everything between the values. The bytes from `start` to `end` were not passed on
    /// yet.
    private byte[] block = {};
    private int start;
    private int end;

    /// @param sizeBytes total number of bytes that will be written
    Pieces(int sizeBytes, Consumer<ByteBuf> target) {
        left = sizeBytes;
        this.target = target;
    }

    @Override
    public void write(int octet) {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (length >= VALUE_BYTES || length > ENCODER_BYTES && length == bytes.length) {
            passOn();
            target.accept(Unpooled.wrappedBuffer(bytes, offset, length));
            left -= length;
        } else {
            copy(bytes, offset, length);
        }
        if (left == 0) {
            passOn();
        }
    }

    private void copy(byte[] bytes, int offset, int length) {
        int copied = 0;
        while (copied < length) {
            if (end == block.length) {
                passOn();
                // The blocks grow, because there may be only a few bytes between the values.
                int wanted = Math.max(length - copied, 2 * block.length);
                block = new byte[Math.min(left, Math.clamp(wanted, FIRST_BYTES, PIECE_BYTES))];
                start = 0;
                end = 0;
            }
            int step = Math.min(length - copied, block.length - end);
            System.arraycopy(bytes, offset + copied, block, end, step);
            copied += step;
            end += step;
            left -= step;
        }
    }

    /// Passes on the bytes that were copied since the last call. The rest of the block is used for
    /// the next ones.
    private void passOn() {
        if (end > start) {
            target.accept(Unpooled.wrappedBuffer(block, start, end - start));
            start = end;
        }
    }
}
