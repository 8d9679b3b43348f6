package kv.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/// Netty's adaptive size of a read, with a limit that can change while the channel is open.
/// Confined to the channel's event loop.
final class ReadSize extends AdaptiveRecvByteBufAllocator {

    private int maxBytes = Integer.MAX_VALUE;

    void limit(int bytes) {
        maxBytes = bytes;
    }

    /// Netty's transports need an [ExtendedHandle], but have deprecated the type of this method.
    @Override
    @SuppressWarnings("deprecation")
    public Handle newHandle() {
        return new Limited((ExtendedHandle) super.newHandle());
    }

    private final class Limited extends DelegatingHandle implements ExtendedHandle {

        private final ExtendedHandle adaptive;

        Limited(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(Math.min(guess(), maxBytes));
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return adaptive.continueReading(mayHaveMore);
        }
    }
}
