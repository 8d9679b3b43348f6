package kv.store.column;

/// An `int` for each slot. Two of them share a number of a [LongColumn]. Not thread-safe.
public final class IntColumn {

    private final int unset;
    private final LongColumn pairs;

    /// @param unset the number of a slot that was never set
    public IntColumn(int unset) {
        this.unset = unset;
        pairs = new LongColumn((long) unset << Integer.SIZE | Integer.toUnsignedLong(unset));
    }

    /// Returns the number of a slot.
    public int get(int slot) {
        return (int) (pairs.get(slot >>> 1) >>> shift(slot));
    }

    /// Sets the number of a slot.
    public void set(int slot, int number) {
        long neighbour = pairs.get(slot >>> 1) & ~(0xffff_ffffL << shift(slot));
        pairs.set(slot >>> 1, neighbour | Integer.toUnsignedLong(number) << shift(slot));
    }

    /// See [LongColumn#release].
    void release(int slot) {
        set(slot, unset);
        if (get(slot ^ 1) == unset) {
            pairs.release(slot >>> 1);
        }
    }

    private static int shift(int slot) {
        return (slot & 1) * Integer.SIZE;
    }
}
