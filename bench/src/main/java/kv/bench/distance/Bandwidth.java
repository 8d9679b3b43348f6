package kv.bench.distance;

/// One direction of a link, which all its connections share. Thread-safe.
final class Bandwidth {

    private static final int MAX_PIECE_BYTES = 256 << 10;
    private static final int PIECES_PER_SECOND = 100;

    private final double bytesPerSecond;
    private long freeAtNs = System.nanoTime();
    private long carriedBytes;

    /// @param bytesPerSecond may be infinite
    Bandwidth(double bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /// How much a connection may send at once, so that it does not hold up the others for long.
    int pieceBytes() {
        return (int) Math.min(MAX_PIECE_BYTES, bytesPerSecond / PIECES_PER_SECOND);
    }

    /// Queues bytes, and returns the [System#nanoTime()] at which the last of them has left.
    synchronized long carry(int sizeBytes) {
        long nowNs = System.nanoTime();
        long sendNs = (long) (sizeBytes * 1e9 / bytesPerSecond);
        freeAtNs = nowNs + Math.max(0, freeAtNs - nowNs) + sendNs;
        carriedBytes += sizeBytes;
        return freeAtNs;
    }

    synchronized long carriedBytes() {
        return carriedBytes;
    }
}
