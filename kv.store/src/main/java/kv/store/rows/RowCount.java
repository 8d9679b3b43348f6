package kv.store.rows;

/// A number of rows, and their size.
public record RowCount(long rows, long sizeBytes) {

    /// No rows.
    public static final RowCount NONE = new RowCount(0, 0);

    /// Reading a row at a start takes as long as reading this many more bytes of its value.
    private static final int ROW_BYTES = 512;

    /// Adds rows.
    public RowCount plus(long moreRows, long moreBytes) {
        return new RowCount(rows + moreRows, sizeBytes + moreBytes);
    }

    /// Subtracts rows.
    public RowCount minus(RowCount others) {
        return plus(-others.rows, -others.sizeBytes);
    }

    /// What it costs a start to read the rows, as a size of large values that costs the same.
    public long costBytes() {
        return rows * ROW_BYTES + sizeBytes;
    }
}
