package kv.store.rows;

/// A number of rows, and their size.
public record RowCount(long rows, long sizeBytes) {

    /// No rows.
    public static final RowCount NONE = new RowCount(0, 0);

    /// The fixed cost of reading one row at startup, expressed as the bytes of a value that take
    /// equally long to read.
    private static final int ROW_COST_BYTES = 512;

    /// Adds rows.
    public RowCount plus(long moreRows, long moreBytes) {
        return new RowCount(rows + moreRows, sizeBytes + moreBytes);
    }

    /// Subtracts rows.
    public RowCount minus(RowCount others) {
        return plus(-others.rows, -others.sizeBytes);
    }

    /// The cost of reading these rows at startup: their size plus a fixed cost for each row, in
    /// bytes.
    public long startupCostBytes() {
        return rows * ROW_COST_BYTES + sizeBytes;
    }
}
