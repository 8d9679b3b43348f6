package kv.store.rows;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Recognizes a row that is read from the engine again, so soon that a cache of some size would
/// still have had it. Any thread. It may miss such a read, as when threads overwrite each other's
/// notes, and seldom takes a first read for one. Either only changes what is cached.
final class RepeatedReads {

    private static final int BYTES_PER_NOTE = 512;

    private final long cacheBytes;
    /// A fingerprint of a row and of the round in which it was read. A round lasts until as much
    /// has been read as the cache holds.
    private final short[] notes;
    private final AtomicLong readBytes = new AtomicLong();

    RepeatedReads(long cacheBytes) {
        this.cacheBytes = cacheBytes;
        notes = new short[Math.toIntExact(cacheBytes / BYTES_PER_NOTE)];
    }

    /// Notes a read, and returns whether it repeats an earlier one.
    boolean isRepeated(long main, long sub, int rowBytes) {
        if (notes.length == 0) {
            return false;
        }
        long round = readBytes.addAndGet(rowBytes) / cacheBytes;
        var hashes = new SplittableRandom(main << 20 ^ sub ^ round << 56);
        short fingerprint = (short) (hashes.nextInt() | 1);
        // With one note, two rows that share it and are read in turn would never be recognized.
        int first = hashes.nextInt(notes.length);
        int second = hashes.nextInt(notes.length);
        if (notes[first] == fingerprint || notes[second] == fingerprint) {
            return true;
        }
        notes[first] = fingerprint;
        notes[second] = fingerprint;
        return false;
    }
}
