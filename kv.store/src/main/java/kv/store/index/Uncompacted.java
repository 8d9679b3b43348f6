package kv.store.index;

import java.util.Arrays;

/// Passes on the versions that can be read after a compaction: those above its revision, and the
/// last one of each key up to it, unless that is a tombstone. One thread.
final class Uncompacted implements SortedVersions {

    private final long compacted;
    private final SortedVersions target;
    /// A key and its version, which the next one may replace. Its size is 0 if there is none.
    private byte[] held = new byte[0];
    private int heldKeySize;
    private int heldSize;

    Uncompacted(long compacted, SortedVersions target) {
        this.compacted = compacted;
        this.target = target;
    }

    @Override
    public void add(byte[] bytes, int key, int version, int end) {
        if (Versions.main(bytes, version) > compacted) {
            flush();
            target.add(bytes, key, version, end);
            return;
        }
        if (!Arrays.equals(held, 0, heldKeySize, bytes, key, version)) {
            flush();
        }
        heldKeySize = version - key;
        heldSize = Versions.tombstone(bytes, version) ? 0 : end - key;
        held = Buffers.withRoom(held, 0, end - key);
        System.arraycopy(bytes, key, held, 0, end - key);
    }

    /// Called after the last version.
    void flush() {
        if (heldSize > 0) {
            target.add(held, 0, heldKeySize, heldSize);
            heldSize = 0;
        }
    }
}
