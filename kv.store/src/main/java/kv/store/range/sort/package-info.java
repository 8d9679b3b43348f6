/// Sorts the rows of a range in limited memory.
///
/// A [Sorter] sees all keys of the range and keeps one *window* of the sorted order: a limited
/// number of rows that follow a given one. It keeps a [Place] for each row, not the row itself.
///
/// Deliberately not here: which keys a request selects, and its response (kv.store.range).
package kv.store.range.sort;
