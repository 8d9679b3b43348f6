package kv.store.index;

import java.util.Arrays;

/// Grows the arrays in which leaves and runs are put together. Stateless.
final class Buffers {

    private Buffers() {
    }

    /// Returns `buffer` if `more` bytes fit after the first `used` ones, otherwise a larger copy.
    static byte[] withRoom(byte[] buffer, int used, int more) {
        return buffer.length - used >= more
                ? buffer : Arrays.copyOf(buffer, Math.addExact(used, Math.max(used, more)));
    }
}
