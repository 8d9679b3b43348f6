package kv.store.range.sort;

/// A reference to a row that is sorted.
///
/// @param position position among the selected rows in key order; decides between equal rows
/// @param rank the sorted field, if it is a number
/// @param main main revision of the row
/// @param sub sub revision of the row
/// @param sizeBytes size of the row in the response
public record Place(int position, long rank, long main, long sub, int sizeBytes) {

    /// Heap memory of a reference in bytes, including the element of a list.
    public static final int HEAP_BYTES = 56;
}
